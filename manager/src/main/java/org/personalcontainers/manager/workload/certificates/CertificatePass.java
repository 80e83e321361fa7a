package org.personalcontainers.manager.workload.certificates;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.cert.TlsCertificate;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentSet;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.events.EventSink;
import org.personalcontainers.manager.workload.certificates.CertificatePlanner.Action.PlaceOrder;
import org.personalcontainers.manager.workload.certificates.ChallengeSelector.Selection;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.identity.EcKeys;

/** One pass of the leader over all certificates. It advances every due order as far as possible. */
final class CertificatePass {
  private static final URI LETS_ENCRYPT =
      URI.create("https://acme-v02.api.letsencrypt.org/directory");
  private static final URI LETS_ENCRYPT_STAGING =
      URI.create("https://acme-staging-v02.api.letsencrypt.org/directory");

  /** Leaves room in the commit for other changes. */
  private static final int ORDERS_PER_COMMIT = DocumentSet.MAX_COMMIT_WRITES / 2;

  private static final String LIMIT_REACHED =
      "more than %d names need a certificate; cover some of them with ingress.wildcards in cluster.yml"
          .formatted(CertificatePlanner.MAX_CERTIFICATES);

  private static final String STAGING_SUCCEEDED =
      "the staging order succeeded (a test only), and the existing trusted certificate stays in"
          + " use; to get a new trusted certificate, set ingress.acme to letsencrypt in"
          + " cluster.yml";

  private final CertificateWriter writer;
  private final AcmeGateway acme;
  private final InstantSource clock;
  private final EventSink events;
  private final ChallengeWaitTimer waitTimer;
  private final PlanningInput input;

  /**
   * The documents that the current order was read from. Writes expect their revisions, so they
   * never overwrite a newer order.
   */
  private CertificateRepository baseline;

  /** The services that every pass uses. */
  record Dependencies(
      DocumentStore store,
      AcmeGateway acme,
      ClusterStateUpdater stateUpdater,
      InstantSource clock,
      EventSink events,
      ChallengeWaitTimer waitTimer) {}

  CertificatePass(Dependencies dependencies, PlanningInput input) {
    this.writer = new CertificateWriter(dependencies.store(), dependencies.stateUpdater());
    this.acme = dependencies.acme();
    this.clock = dependencies.clock();
    this.events = dependencies.events();
    this.waitTimer = dependencies.waitTimer();
    this.input = input;
    this.baseline = writer.repository();
  }

  /** Runs the pass. Throws {@link CertificatePassAbortedException} if it has to be aborted. */
  void run(SortedSet<CertificateDomain> required) throws InterruptedException {
    writer.refreshBundleHash();
    UiRouteUpdater.update(input, writer);
    handleServerChange(required);
    CertificateRepository current = repository();
    for (CertificatePlanner.Action action :
        CertificatePlanner.plan(clock.instant(), required, current)) {
      baseline = current;
      switch (action) {
        case PlaceOrder place -> placeIfPossible(place);
        case CertificatePlanner.Action.FinalizeOrder finalizeAction ->
            finalizeIfPossible(finalizeAction);
        case CertificatePlanner.Action.OverLimit(CertificateDomain name, AcmeOrderRecord order) ->
            handleBlocked(name, order, LIMIT_REACHED, CertificateSchedule.LIMIT_RECHECK_DELAY);
        case CertificatePlanner.Action.DropOrder(CertificateDomain name) ->
            commit(repository().deleteOrder(name));
        case CertificatePlanner.Action.DeleteCertificate(CertificateDomain name) ->
            commit(repository().deleteCertificate(name));
      }
    }
  }

  /**
   * Reorders certificates if the spec names a different ACME server. Existing certificates stay in
   * use until they are replaced. The account is written last, so an interrupted switch is repeated.
   */
  private void handleServerChange(SortedSet<CertificateDomain> required)
      throws InterruptedException {
    URI directory = directory(ingress().acme());
    CertificateRepository certificateRepository = repository();
    if (required.isEmpty() || !certificateRepository.hasAccountAtOtherServer(directory)) {
      return;
    }
    AcmeOrderRecord order = AcmeOrderRecord.requested(clock.instant());
    List<DocumentWrite> orders =
        CertificatePlanner.namesToReorder(ingress().acme(), required, certificateRepository)
            .stream()
            .map(name -> certificateRepository.write(name, order))
            .toList();
    for (List<DocumentWrite> batch :
        orders.stream().gather(Gatherers.windowFixed(ORDERS_PER_COMMIT)).toList()) {
      commit(batch);
    }
    commit(List.of(certificateRepository.write(new AcmeAccountRecord(directory, generateKey()))));
    events.record(
        EventType.ACME_SERVER_CHANGED,
        EventSubject.CLUSTER,
        "switched to ACME server " + directory);
  }

  private void recordEvent(EventType type, CertificateDomain name, String message) {
    events.record(type, EventSubject.Kind.CERTIFICATE.named(name), message);
  }

  private CertificateRepository repository() {
    return writer.repository();
  }

  private void commit(List<DocumentWrite> writes) throws InterruptedException {
    writer.commit(writes);
  }

  private IngressSpec ingress() {
    return input.spec().ingress();
  }

  private AcmeRequest.Account account() throws InterruptedException {
    URI directory = directory(ingress().acme());
    Optional<AcmeAccountRecord> stored = repository().account(directory);
    AcmeAccountRecord record =
        stored.orElseGet(() -> new AcmeAccountRecord(directory, generateKey()));
    if (stored.isEmpty()) {
      commit(List.of(repository().write(record)));
    }
    return new AcmeRequest.Account(
        directory, ingress().ca(), ingress().email().orElseThrow(), record.key());
  }

  private static URI directory(IngressSpec.Acme acme) {
    return switch (acme) {
      case IngressSpec.Acme.LetsEncrypt production -> LETS_ENCRYPT;
      case IngressSpec.Acme.LetsEncryptStaging staging -> LETS_ENCRYPT_STAGING;
      case IngressSpec.Acme.Directory(URI url) -> url;
    };
  }

  private static PrivateKeyPem generateKey() {
    return new PrivateKeyPem(EcKeys.pem(EcKeys.generate().getPrivate()));
  }

  private void placeIfPossible(PlaceOrder action) throws InterruptedException {
    switch (selectChallenge(action.name())) {
      case Selection.Http01 _ -> place(action, Challenge.HTTP);
      case Selection.Dns01 _ -> place(action, Challenge.DNS);
      case Selection.Blocked(String problem) ->
          handleBlocked(
              action.name(), action.order(), problem, CertificateSchedule.MIN_RECHECK_DELAY);
    }
  }

  private Selection selectChallenge(CertificateDomain name) {
    return new ChallengeSelector(ingress(), new StoredDnsCredentials(writer.store().all()))
        .select(
            name,
            RequiredCertificates.internalOnly(input, new StackRepository(writer.store().all()))
                .contains(name));
  }

  private void place(PlaceOrder action, Challenge challenge) throws InterruptedException {
    AcmeRequest.Account account = account();
    write(action.name(), action.order());
    baseline = repository();
    switch (acme.send(
        new AcmeRequest.CreateOrder(account, action.name(), challenge, ingressAddresses()))) {
      case AcmeResponse.OrderCreated(URI order, var challengeResponses) ->
          write(
              action.name(),
              action
                  .order()
                  .withPlacement(
                      new AcmeOrderRecord.Placement(order, generateKey(), challengeResponses)));
      case AcmeResponse.Rejected rejected ->
          handleRejection(action.name(), action.order(), rejected);
      case AcmeResponse.Inconclusive(String problem) ->
          handleFailure(action.name(), action.order(), problem);
      case AcmeResponse.Issued issued ->
          handleFailure(
              action.name(),
              action.order(),
              "internal error: the ACME client returned a certificate when it was only asked to start an order");
    }
  }

  private List<IpAddress> ingressAddresses() {
    return input.spec().nodes().entrySet().stream()
        .filter(node -> ingress().isIngressNode(node.getKey()))
        .map(node -> node.getValue().address())
        .toList();
  }

  private void write(CertificateDomain name, AcmeOrderRecord order) throws InterruptedException {
    commit(List.of(baseline.write(name, order)));
  }

  private void handleRejection(
      CertificateDomain name, AcmeOrderRecord order, AcmeResponse.Rejected rejected)
      throws InterruptedException {
    Instant next =
        CertificateSchedule.retryAfterRejection(
            name, order.rejections(), clock.instant(), rejected.retryAfter());
    write(name, order.rejected(rejected.problem(), next));
    recordEvent(
        EventType.CERTIFICATE_ORDER_FAILED,
        name,
        "the ACME server rejected the order for " + name + ": " + rejected.problem());
  }

  private void handleFailure(CertificateDomain name, AcmeOrderRecord order, String problem)
      throws InterruptedException {
    Instant next = CertificateSchedule.retryAfterFailure(name, order.failures(), clock.instant());
    write(name, order.failed(problem, next));
    recordEvent(
        EventType.CERTIFICATE_ORDER_FAILED,
        name,
        "the certificate order for " + name + " failed and will be retried: " + problem);
  }

  private void finalizeIfPossible(CertificatePlanner.Action.FinalizeOrder action)
      throws InterruptedException {
    switch (selectChallenge(action.name())) {
      case Selection.Http01 _ -> finalizeWhenNodesAreReady(action);
      case Selection.Dns01(SolverConfig.Dns solver) -> finalizeOrder(action, solver);
      case Selection.Blocked(String problem) ->
          handleBlocked(
              action.name(), action.order(), problem, CertificateSchedule.MIN_RECHECK_DELAY);
    }
  }

  /**
   * Records a local problem as an event once and rechecks it periodically, without contacting the
   * server.
   */
  private void handleBlocked(
      CertificateDomain name, AcmeOrderRecord order, String problem, Duration minDelay)
      throws InterruptedException {
    write(name, order.blocked(problem, clock.instant(), minDelay));
    if (!order.isBlockedBy(problem)) {
      recordEvent(
          EventType.CERTIFICATE_ORDER_FAILED,
          name,
          "cannot order a certificate for " + name + ": " + problem);
    }
  }

  /**
   * Waits until all ingress nodes have the challenge response. The wait is limited, so that one
   * broken node, for example with a full disk, cannot block all certificates.
   */
  private void finalizeWhenNodesAreReady(CertificatePlanner.Action.FinalizeOrder action)
      throws InterruptedException {
    var responders = ReachableIngressNodes.of(input, repository().bundle().content());
    boolean timedOut =
        waitTimer.hasTimedOut(action.placement().order(), responders.outdated(), clock.instant());
    if (!responders.areReady() && !timedOut) {
      return;
    }
    if (responders.ready().isEmpty()) {
      handleBlocked(
          action.name(),
          action.order(),
          responders.unavailableReason(),
          CertificateSchedule.MIN_RECHECK_DELAY);
    } else {
      reportOutdatedNodes(action.name(), responders.outdated());
      finalizeOrder(
          action,
          new SolverConfig.Http(action.placement().challengeResponses(), responders.ready()));
    }
  }

  private void reportOutdatedNodes(CertificateDomain name, List<NodeName> outdated) {
    if (!outdated.isEmpty()) {
      recordEvent(
          EventType.CERTIFICATE_ORDER_WARNING,
          name,
          "ordering a certificate for "
              + name
              + " although the challenge response could not be installed on "
              + outdated.stream().map(NodeName::toString).collect(Collectors.joining(", ")));
    }
  }

  private void finalizeOrder(CertificatePlanner.Action.FinalizeOrder action, SolverConfig solver)
      throws InterruptedException {
    AcmeOrderRecord.Placement placement = action.placement();
    AcmeRequest request =
        new AcmeRequest.FinalizeOrder(
            account(), placement.order(), action.name(), placement.key(), solver);
    switch (acme.send(request)) {
      case AcmeResponse.Issued issued -> store(action.name(), placement, issued);
      case AcmeResponse.Rejected rejected ->
          handleRejection(action.name(), action.order(), rejected);
      case AcmeResponse.Inconclusive(String problem) ->
          handleFailure(action.name(), action.order(), problem);
      case AcmeResponse.OrderCreated created ->
          handleFailure(
              action.name(),
              action.order(),
              "unexpected ACME response: got an order instead of a certificate");
    }
  }

  private void store(
      CertificateDomain name, AcmeOrderRecord.Placement placement, AcmeResponse.Issued issued)
      throws InterruptedException {
    var certificate = new TlsCertificate(issued.chain(), placement.key());
    CertificateRecord record =
        new CertificateRecord(certificate, issued.issuer(), issued.from(), issued.until());
    Optional<CertificateRecord> old = Optional.ofNullable(repository().certificates().get(name));
    if (old.filter(existing -> !record.canReplace(existing, clock.instant())).isPresent()) {
      handleStagingSuccess(name);
      return;
    }
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(repository().write(name, record));
    writes.addAll(repository().deleteOrder(name));
    commit(writes);
    recordEvent(
        EventType.CERTIFICATE_ISSUED,
        name,
        "certificate for %s issued, valid until %s"
            .formatted(name, issued.until().truncatedTo(ChronoUnit.SECONDS)));
  }

  /** Keeps the order, to be placed again later, because a trusted certificate is still needed. */
  private void handleStagingSuccess(CertificateDomain name) throws InterruptedException {
    Instant now = clock.instant();
    write(
        name,
        AcmeOrderRecord.requested(now)
            .blocked(STAGING_SUCCEEDED, now, CertificateSchedule.STAGING_RECHECK_DELAY));
    recordEvent(
        EventType.CERTIFICATE_TESTED,
        name,
        "certificate for " + name + " not replaced: " + STAGING_SUCCEEDED);
  }

  /**
   * The reachable ingress nodes, which can receive HTTP-01 challenge requests.
   *
   * @param ready the addresses of the nodes that have the challenge response
   * @param outdated the nodes that do not have it
   */
  private record ReachableIngressNodes(List<IpAddress> ready, List<NodeName> outdated) {
    ReachableIngressNodes {
      ready = List.copyOf(ready);
      outdated = List.copyOf(outdated);
    }

    static ReachableIngressNodes of(PlanningInput input, ContentHash bundleHash) {
      List<IpAddress> ready = new ArrayList<>();
      List<NodeName> outdated = new ArrayList<>();
      for (NodeSpec node : input.spec().nodes().values()) {
        Optional<NodeStatus> observed = input.status(node.name());
        if (input.spec().ingress().isIngressNode(node.name()) && observed.isPresent()) {
          if (hasBundle(observed.get(), bundleHash)) {
            ready.add(node.address());
          } else {
            outdated.add(node.name());
          }
        }
      }
      return new ReachableIngressNodes(ready, outdated);
    }

    private static boolean hasBundle(NodeStatus node, ContentHash bundleHash) {
      return node.host()
          .ifKnown()
          .flatMap(HostStatus::certificates)
          .equals(Optional.of(bundleHash));
    }

    boolean areReady() {
      return outdated.isEmpty() && !ready.isEmpty();
    }

    /** Returns the reason why no node can respond to the challenge. */
    String unavailableReason() {
      return outdated.isEmpty()
          ? "no ingress node is reachable"
          : "the challenge response could not be installed on "
              + outdated.stream().map(NodeName::toString).collect(Collectors.joining(", "))
              + ", and no other ingress node is reachable";
    }
  }
}
