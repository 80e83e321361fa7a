package org.personalcontainers.manager.workload.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.preview.FreshNodes;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackRevisionRetention;

/** Three nodes, two manager stores and a manual clock. */
final class CertificateTestCluster {
  static final MemberId FIRST = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  static final MemberId SECOND = new MemberId(new NodeName("pi2"), "123456789abcdef0");

  final InMemoryRaftGroup group = new InMemoryRaftGroup();
  final SortedMap<NodeName, Optional<ContentHash>> installedBundles = new TreeMap<>();
  final SortedSet<NodeName> raftMembers = new TreeSet<>();
  final List<String> events = new ArrayList<>();
  Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private DocumentStore leader = group.bootstrap(FIRST, new MemberAddress("192.168.1.11", 7673));

  CertificateTestCluster() {
    this(Optional.of(new EmailAddress("me@example.org")));
  }

  CertificateTestCluster(Optional<EmailAddress> email) {
    group.open(SECOND);
    leader.add(SECOND, new MemberAddress("192.168.1.12", 7673));
    ClusterSpec initial = FreshNodes.spec(3);
    initial.nodes().keySet().forEach(node -> installedBundles.put(node, Optional.empty()));
    ClusterSpec spec = with(initial, ingress(email, IngressSpec.Challenge.HTTP, Optional.empty()));
    ClusterState state = ClusterState.initial(spec, Ledger.empty(new ClusterId("test")));
    leader.commit(1, List.of(ClusterStateDocument.write(state, DocumentWrite.ABSENT)));
  }

  private static IngressSpec ingress(
      Optional<EmailAddress> email, IngressSpec.Challenge challenge, Optional<DnsSpec> dns) {
    return IngressSpec.DEFAULT.toBuilder().email(email).challenge(challenge).dns(dns).build();
  }

  private static ClusterSpec with(ClusterSpec spec, IngressSpec ingress) {
    return spec.toBuilder().ingress(ingress).build();
  }

  void setChallenge(IngressSpec.Challenge challenge, Optional<DnsSpec> dns) {
    ClusterSpec spec = state().spec();
    ClusterSpec next = with(spec, ingress(spec.ingress().email(), challenge, dns));
    change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(next), List.of()));
  }

  void setInternal(InternalIngress internal) {
    IngressSpec next = state().spec().ingress().toBuilder().internal(Optional.of(internal)).build();
    ClusterSpec spec = with(state().spec(), next);
    change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(spec), List.of()));
  }

  void setUi(IngressSpec.Ui ui) {
    IngressSpec next =
        state().spec().ingress().toBuilder()
            .domain(Optional.of(new DomainName("example.org")))
            .ui(ui)
            .build();
    ClusterSpec spec = with(state().spec(), next);
    change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(spec), List.of()));
  }

  void setAcmeServer(IngressSpec.Acme server) {
    IngressSpec old = state().spec().ingress();
    IngressSpec next = old.toBuilder().acme(server).build();
    ClusterSpec spec = with(state().spec(), next);
    change(state -> new StateChangeRequest.Proposal.Accepted(state.withSpec(spec), List.of()));
  }

  DocumentStore leader() {
    return leader;
  }

  void elect(MemberId member) {
    group.elect(member);
    leader = group.open(member);
  }

  ClusterState state() {
    return ClusterStateDocument.of(leader).orElseThrow();
  }

  CertificateRepository repository() {
    return new CertificateRepository(leader.all());
  }

  void deploy(String domain) {
    deploy(domain, "traefik.docker.network: web");
  }

  /**
   * Deploys a stack that serves the domain.
   *
   * @param label an additional Traefik label
   */
  void deploy(String domain, String label) {
    String compose =
        """
        services:
          web:
            image: "web:1"
            deploy:
              labels:
                traefik.enable: "true"
                traefik.http.routers.web.rule: "Host(`%s`)"
                %s
        """
            .formatted(domain, label);
    RenderedStack stack = new RenderedStack(compose, new TreeMap<>(), new TreeMap<>());
    StackName name = new StackName("web");
    StackRepository stackRepository = new StackRepository(leader.all());
    StackRevision revision =
        new StackRevision(
            stackRepository.nextNumber(name),
            now,
            "me",
            "web.yml",
            false,
            compose,
            stack,
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            new SpecStackSettings(new TreeMap<>()));
    TreeMap<StackName, DesiredStack> desiredStacks = new TreeMap<>();
    desiredStacks.put(name, new DesiredStack.Running(stack.content(), new TreeMap<>(), 0));
    List<DocumentWrite> documents =
        new StackRevisionRetention(
                stackRepository, name, Optional.empty(), _ -> Optional.empty(), new TreeMap<>())
            .writes(new AuthorizedRevision(name, revision));
    change(state ->
        new StateChangeRequest.Proposal.Accepted(state.withStacks(desiredStacks), documents));
  }

  CommitResult change(StateChangeRequest change) {
    return switch (change.apply(state())) {
      case StateChangeRequest.Proposal.Rejected(String reason) -> new CommitResult.Rejected(reason);
      case StateChangeRequest.Proposal.Accepted(ClusterState next, List<DocumentWrite> documents) ->
          commit(next, documents);
    };
  }

  private CommitResult commit(ClusterState next, List<DocumentWrite> documents) {
    List<DocumentWrite> writes = new ArrayList<>(documents);
    writes.add(
        ClusterStateDocument.write(
            next, leader.get(ClusterStateDocument.NAME).orElseThrow().revision()));
    return leader.commit(leader.role().term(), writes) instanceof StoreResult.Committed
        ? new CommitResult.Committed()
        : new CommitResult.Rejected("not the leader");
  }

  /** Installs the current bundle on all nodes, as the planned steps would. */
  void installBundles() {
    installedBundles.replaceAll((node, before) -> state().certificateBundle());
  }

  void advanceClock(Duration duration) {
    now = now.plus(duration);
  }

  Optional<ReconcilePass> lastPass() {
    TreeMap<NodeName, Observation> observed = new TreeMap<>();
    installedBundles.forEach((node, content) -> observed.put(node, observation(node, content)));
    PlanningInput input = state().planningInput(observed, raftMembers);
    Plan plan = new Plan(List.of(), List.of());
    return Optional.of(new ReconcilePass(leader.role().term(), state(), input, plan, 0));
  }

  private static Observation observation(NodeName node, Optional<ContentHash> content) {
    NodeStatus status = FreshNodes.status(node);
    return new Observation.Reachable(
        content
            .map(hash ->
                status.withHost(
                    Fact.known(
                        status.host().ifKnown().orElseThrow().toBuilder()
                            .certificates(Optional.of(hash))
                            .build())))
            .orElse(status),
        List.of());
  }

  CertificateController controller(AcmeGateway acme) {
    return CertificateController.createStopped(
        leader,
        acme,
        this::change,
        () -> now,
        this::lastPass,
        (_, _, message) -> events.add(message),
        events::add);
  }
}
