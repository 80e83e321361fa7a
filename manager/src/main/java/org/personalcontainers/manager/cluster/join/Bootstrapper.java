package org.personalcontainers.manager.cluster.join;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.cluster.JoinKeyList.CreateRequest;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.compose.yaml.UnknownSettingCheck;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.Nonce;

/**
 * Bootstraps a cluster: claims every listed node, creates the cluster in one commit, and then
 * admits each node. A retry before that commit starts over, and a retry after it resumes.
 * Thread-safe: concurrent calls run one at a time.
 */
public final class Bootstrapper {
  /** The lifetime of the join key used for bootstrap starts at bootstrap. */
  private static final CreateRequest DEFAULT_KEY_OPTIONS =
      new CreateRequest(Optional.of(Duration.ofHours(24).toSeconds()), Optional.empty());

  private static final String MANAGER_LANE = "manager";

  private final JoinStore store;
  private final LocalAgentClient agent;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Stopwatch stopwatch;
  private final BiFunction<
          ClusterState, SortedMap<NodeName, Observation>, StateChangeRequest.Proposal.Accepted>
      deployStacks;

  /** Whether the local agent has received its admission. */
  private boolean agentNotified;

  /**
   * The claim of a bootstrap whose commit may still complete. Its admissions are valid only for
   * nodes that hold this claim.
   */
  private Optional<Nonce> pendingClaim = Optional.empty();

  /**
   * Creates a bootstrapper.
   *
   * @param random a cryptographically secure generator
   * @param deployStacks deploys the stacks in the initial spec
   */
  public Bootstrapper(
      JoinStore store,
      LocalAgentClient agent,
      InstantSource clock,
      RandomGenerator random,
      Stopwatch stopwatch,
      BiFunction<
              ClusterState, SortedMap<NodeName, Observation>, StateChangeRequest.Proposal.Accepted>
          deployStacks) {
    this.store = store;
    this.agent = agent;
    this.clock = clock;
    this.random = random;
    this.stopwatch = stopwatch;
    this.deployStacks = deployStacks;
  }

  /** The result of a bootstrap. */
  public sealed interface Result {
    /** The cluster exists. */
    record Created(ClusterState state) implements Result {}

    /**
     * No cluster was created.
     *
     * @param retryable whether the cause may be temporary
     */
    record Rejected(String message, String remedy, List<String> problems, boolean retryable)
        implements Result {
      public Rejected {
        problems = List.copyOf(problems);
      }
    }
  }

  /** The result of a dry run. */
  public sealed interface DryRunResult {
    /** Bootstrap is possible, without the nodes that join.yml lists but that are missing. */
    record Ready(
        String yaml,
        PlanningInput input,
        List<BootstrapMessages.MissingNode> missing,
        List<DiagnosticResult> checks)
        implements DryRunResult {
      public Ready {
        checks = List.copyOf(checks);
        missing = List.copyOf(missing);
      }
    }

    record Rejected(Result.Rejected rejection) implements DryRunResult {}
  }

  public boolean hasCluster() {
    return store.state().isPresent();
  }

  /** Validates a bootstrap without changing anything. */
  public DryRunResult dryRun(Optional<String> yaml) {
    return dryRun(yaml, false);
  }

  /** Validates an adoption without changing anything. */
  public DryRunResult dryRunAdoption(Optional<String> yaml) {
    return dryRun(yaml, true);
  }

  private synchronized DryRunResult dryRun(Optional<String> yaml, boolean adopt) {
    try {
      BootstrapProposal draft = draft(yaml, adopt);
      String fullYaml = yaml.isPresent() ? draft.yaml() : ClusterYaml.print(draft.spec());
      var blank = ClusterState.initial(draft.spec(), draft.ledger(new ClusterId("dry-run")));
      ClusterState first = deployStacks.apply(blank, draft.observations()).state();
      return new DryRunResult.Ready(
          fullYaml,
          first.planningInput(draft.observations()),
          draft.report().missing(),
          draft.checkHosts());
    } catch (BootstrapException e) {
      return new DryRunResult.Rejected(e.rejection());
    }
  }

  /** Bootstraps the cluster, or resumes if it already exists. */
  public Result bootstrap(BootstrapMessages.Request request) throws InterruptedException {
    return createOrResume(request, false);
  }

  /** Like a bootstrap, but keeps the swarm and the volumes that the nodes already have. */
  public Result adopt(BootstrapMessages.Request request) throws InterruptedException {
    return createOrResume(request, true);
  }

  private synchronized Result createOrResume(BootstrapMessages.Request request, boolean adopt)
      throws InterruptedException {
    try {
      Optional<ClusterState> existing = store.state();
      return existing.isPresent()
          ? admitAll(existing.get())
          : create(draft(request.yaml(), adopt), request.key().orElse(DEFAULT_KEY_OPTIONS));
    } catch (BootstrapException e) {
      return e.rejection();
    }
  }

  private BootstrapProposal draft(Optional<String> yaml, boolean adopt) {
    BootstrapProposal draft = BootstrapProposal.of(agent, yaml, adopt);
    List<FileProblem> unknown =
        UnknownSettingCheck.find(draft.yaml(), draft.spec().stacks().values());
    if (unknown.isEmpty()) {
      var blank = ClusterState.initial(draft.spec(), draft.ledger(new ClusterId("dry-run")));
      return BlockStoreEditor.isMissing(deployStacks.apply(blank, draft.observations()).state())
          ? BootstrapProposal.of(agent, Optional.of(BlockStoreEditor.enable(draft.yaml())), adopt)
          : draft;
    }
    throw new BootstrapException(
        "cluster.yml contains unknown stack settings",
        "fix cluster.yml and try again",
        unknown.stream().map(FileProblem::withRemedyLine).toList());
  }

  private Result create(BootstrapProposal draft, CreateRequest keyOptions)
      throws InterruptedException {
    BootstrapClaim claim =
        new BootstrapClaim(
            draft.spec().cluster(),
            draft.candidates().self(),
            draft.report().self().key().fingerprint(),
            pendingClaim.orElseGet(() -> Nonce.generate(random)),
            BootstrapClaim.DEFAULT_TTL);
    try (var _ = stopwatch.start(MANAGER_LANE, "claim all nodes")) {
      claimNodes(draft, claim);
    }
    try {
      return handleCommit(initializeStore(draft, writes(draft, claim, keyOptions)), claim);
    } catch (IOException e) {
      return permanentFailure(
          "cannot initialize the manager's storage for the cluster state: " + e.getMessage(),
          "fix the problem and try again");
    }
  }

  private Result handleCommit(StoreResult outcome, BootstrapClaim claim) {
    return switch (outcome) {
      // The only possible conflict is an earlier bootstrap whose commit completed late.
      case StoreResult.Committed _, StoreResult.Conflict _ -> admitAll(store.state().orElseThrow());
      case StoreResult.NotLeader(var leader) ->
          retryableFailure("this manager is not the leader yet", "try again in a few seconds");
      case StoreResult.Incompatible(String reason) ->
          permanentFailure(reason, "run the command again afterwards");
      case StoreResult.TooLarge(String reason) ->
          permanentFailure(reason, "bootstrap with fewer nodes");
      case StoreResult.Unknown(String reason) -> {
        pendingClaim = Optional.of(claim.nonce());
        yield retryableFailure(
            "the cluster may or may not have been created: " + reason,
            "run the command again to resume");
      }
    };
  }

  private StoreResult initializeStore(BootstrapProposal draft, List<DocumentWrite> writes)
      throws IOException, InterruptedException {
    try (var _ = stopwatch.start(MANAGER_LANE, "initialize store")) {
      return store.bootstrap(draft.report().self().node().address(), writes);
    }
  }

  private static Result permanentFailure(String message, String remedy) {
    return new Result.Rejected(message, remedy, List.of(), false);
  }

  private static Result retryableFailure(String message, String remedy) {
    return new Result.Rejected(message, remedy, List.of(), true);
  }

  private void claimNodes(BootstrapProposal draft, BootstrapClaim claim) {
    SortedMap<NodeName, KeyFingerprint> nodes = new TreeMap<>();
    for (NodeName name : draft.spec().nodes().keySet()) {
      nodes.put(name, draft.candidates().require(name).key().fingerprint());
    }
    try {
      switch (agent.claim(new BootstrapReservationRequest(claim, nodes))) {
        case BootstrapReservationResult.AllGranted _ -> {}
        case BootstrapReservationResult.Denied(NodeName node, BootstrapClaimResponse response) ->
            throw BootstrapException.denied(node, response);
        case BootstrapReservationResult.Unreachable(NodeName node) ->
            throw BootstrapException.retryable(
                "node " + node + " is no longer responding",
                "check that the node is running, then run the command again");
      }
    } catch (IOException e) {
      throw BootstrapException.agentUnreachable(e);
    }
  }

  private List<DocumentWrite> writes(
      BootstrapProposal draft, BootstrapClaim claim, CreateRequest keyOptions) {
    byte[] id = new byte[8];
    random.nextBytes(id);
    ClusterId cluster = new ClusterId(draft.spec().cluster() + "-" + HexFormat.of().formatHex(id));
    StateChangeRequest.Proposal.Accepted first =
        deployStacks.apply(
            ClusterState.initial(draft.spec(), draft.ledger(cluster)), draft.observations());
    List<DocumentWrite> writes = new ArrayList<>(first.writes());
    writes.add(ClusterStateDocument.write(first.state(), DocumentWrite.ABSENT));
    writes.add(ClusterCaRecords.write(ClusterCa.create(cluster)));
    writes.add(historyWrite(draft.yaml()));
    for (NodeName name : draft.spec().nodes().keySet()) {
      writes.add(
          new AdmissionRecord(
                  draft.candidates().require(name).node(),
                  draft.candidates().require(name).key(),
                  "bootstrap",
                  clock.instant(),
                  Optional.of(claim.nonce()))
              .write());
    }
    draft
        .report()
        .joinKey()
        .map(secret ->
            JoinKeyRecord.of(secret, keyOptions.ttl(), keyOptions.uses(), clock.instant()))
        .ifPresent(record -> writes.add(record.write(DocumentWrite.ABSENT)));
    return writes;
  }

  private DocumentWrite historyWrite(String yaml) {
    RevisionList.Entry entry = new RevisionList.Entry(1, clock.instant(), "bootstrap", "bootstrap");
    byte[] json =
        JsonCodec.of(RevisionList.Revision.class).write(new RevisionList.Revision(entry, yaml, ""));
    return new DocumentWrite.Put(
        DocumentName.of("history", 1), DocumentWrite.ABSENT, DocumentContent.of(json));
  }

  /**
   * Once this manager is the leader, sends the admissions until the local agent has received them.
   * That agent sends no join request to itself, and until then reports to other nodes that no
   * cluster exists. Can block indefinitely.
   */
  public void admitInitialNodes(Duration retryDelay) throws InterruptedException {
    while (!tryNotifyAgent()) {
      Thread.sleep(retryDelay);
    }
  }

  private synchronized boolean tryNotifyAgent() {
    if (!agentNotified && store.raftRole() instanceof RaftRole.Leader) {
      store.state().ifPresent(this::admitAll);
    }
    return agentNotified;
  }

  private Result admitAll(ClusterState state) {
    try {
      sendAdmissions(state);
      agentNotified = true;
      store.wake();
    } catch (IOException e) {
      // All admissions go through the local agent and are sent again when it is reachable.
    }
    return new Result.Created(state);
  }

  /** A remote node that misses its admission gets it with its next join request. */
  private void sendAdmissions(ClusterState state) throws IOException {
    ClusterCa ca = ClusterCaRecords.clusterCa(store.documents()).orElseThrow();
    for (NodeName name : state.spec().nodes().keySet()) {
      Optional<AdmissionRecord> record = AdmissionRecord.of(store.documents(), name);
      if (record.isPresent()) {
        sendAdmission(ca, state, record.get());
      }
    }
  }

  private void sendAdmission(ClusterCa ca, ClusterState state, AdmissionRecord record)
      throws IOException {
    try (var _ = stopwatch.start(MANAGER_LANE, "admit " + record.node().name())) {
      AdmissionDelivery delivery =
          agent.admit(ClusterCaRecords.admission(ca, state.spec().cluster(), record));
      if (delivery instanceof AdmissionDelivery.Rejected(String reason)) {
        throw new IOException(reason);
      }
    }
  }
}
