package org.personalcontainers.manager.monitoring.health;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentSource;
import org.personalcontainers.manager.control.agents.IngressClient;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.InternalErrors;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.RequestPathProber;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;
import org.personalcontainers.manager.monitoring.health.node.NodeHealthCheck;
import org.personalcontainers.manager.monitoring.status.LeaderProblems;
import org.personalcontainers.manager.monitoring.status.ManagerView;
import org.personalcontainers.manager.monitoring.status.StatusView;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Runs the health checks: periodically on the leader, or on every manager while there is no leader,
 * and for each status request. Only the periodic evaluation opens and closes findings. Thread-safe.
 */
public final class HealthMonitor implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** The interval while a finding is about to open, or a leader has not observed the nodes yet. */
  private static final Duration SHORT_INTERVAL = Duration.ofSeconds(4);

  /** How long a status request waits for the agents, and how often it polls them at most. */
  private static final Duration REFRESH_TIME = Duration.ofSeconds(1);

  /** Longer than an observation round in which a node does not respond. */
  private static final Duration PASS_TIMEOUT = Duration.ofSeconds(7);

  /** Four times the reconciler's idle interval. */
  private static final Duration MAX_PASS_AGE = Duration.ofMinutes(2);

  private final ApiContext context;
  private final ClusterAccess cluster;
  private final NodeName self;
  private final NodeHealthPoller poller;
  private final RequestPathProber prober;
  private final Runnable wakeReconciler;
  private final Duration refreshTimeout;
  private final List<HealthListener> listeners = new CopyOnWriteArrayList<>();
  private final HealRateTracker healRates = new HealRateTracker();
  private final LastKnownFacts lastKnown = new LastKnownFacts();
  private volatile Optional<PeriodicTask> task = Optional.empty();
  private volatile Optional<HealthReport> latest = Optional.empty();
  private volatile Instant refreshed = Instant.MIN;
  private volatile boolean passOutdated;
  private Optional<Session> session = Optional.empty();

  // Used only by the periodic evaluation.
  private long lastPassAt;
  private Instant lastPassSeen = Instant.MIN;
  private Optional<Finding> announcedQuorumLoss = Optional.empty();

  /**
   * The findings of one period in one role.
   *
   * @param leaderTerm empty if this manager is not the leader
   */
  private record Session(Optional<Long> leaderTerm, FindingTracker tracker) {}

  public HealthMonitor(
      ApiContext context,
      NodeName self,
      Function<NodeSpec, AgentSource<NodeHealth>> connector,
      IngressClient ingress,
      Runnable wakeReconciler) {
    this(context, self, connector, ingress, wakeReconciler, REFRESH_TIME);
  }

  /**
   * Creates a monitor with a custom timeout.
   *
   * @param refreshTimeout how long a status request waits for the agents, in real time
   */
  public HealthMonitor(
      ApiContext context,
      NodeName self,
      Function<NodeSpec, AgentSource<NodeHealth>> connector,
      IngressClient ingress,
      Runnable wakeReconciler,
      Duration refreshTimeout) {
    this.refreshTimeout = refreshTimeout;
    this.context = context;
    this.cluster = context.cluster();
    this.self = self;
    this.poller = new NodeHealthPoller(connector, context.clock());
    this.prober = new RequestPathProber(ingress, context.clock(), Thread::startVirtualThread);
    this.wakeReconciler = wakeReconciler;
  }

  public void addListener(HealthListener listener) {
    listeners.add(listener);
  }

  /**
   * Starts the periodic evaluation.
   *
   * @param log receives internal errors
   */
  public void start(Consumer<String> log) {
    PeriodicTask periodic =
        new PeriodicTask("run the health checks", INTERVAL, log)
            .onExit(() -> poller.retain(Map.of()));
    task = Optional.of(periodic.start(SHORT_INTERVAL, () -> runGuarded(log)));
  }

  private Duration runGuarded(Consumer<String> log) throws InterruptedException {
    try {
      return runOnce();
    } catch (RuntimeException | Error e) {
      log.accept("the health checks failed: " + InternalErrors.describe(e));
      return INTERVAL;
    }
  }

  /** Runs one periodic evaluation, and returns the time until the next one. */
  public Duration runOnce() throws InterruptedException {
    RaftRole role = cluster.raftRole();
    if (!(role instanceof RaftRole.NoLeader)) {
      announcedQuorumLoss.ifPresent(this::recordClosed);
      announcedQuorumLoss = Optional.empty();
    }
    Optional<ClusterState> state =
        role instanceof RaftRole.Follower ? Optional.empty() : cluster.state();
    if (state.isEmpty()) {
      reset();
      cluster.peers().cachedObservations().ifPresent(cached -> lastKnown.remember(cached, now()));
      return SHORT_INTERVAL;
    }
    boolean leader = role instanceof RaftRole.Leader;
    pollAndObserve(state.get().spec().nodes());
    FindingTracker tracker = tracker(role);
    Conditions conditions = periodicConditions(tracker, leader);
    if (!leaderTerm(cluster.raftRole()).equals(leaderTerm(role))) {
      return Duration.ZERO;
    }
    Instant now = now();
    tracker.update(conditions.findings(), now);
    HealthReport report = HealthReport.of(now, tracker.open());
    if (!conditions.complete() && find(report, FindingCode.HEALTH_UNKNOWN).isEmpty()) {
      return SHORT_INTERVAL;
    }
    latest = Optional.of(report);
    if (leader) {
      store(report.findings());
    } else {
      announceQuorumLoss(report);
    }
    listeners.forEach(listener -> listener.onReport(report, leader));
    boolean isRetrying = prober.failures().stream().anyMatch(failure -> !failure.isLasting());
    return tracker.hasPending() || isRetrying ? SHORT_INTERVAL : INTERVAL;
  }

  /**
   * Polls the agents. If one has stopped or resumed responding, the reconciler observes the nodes
   * now instead of after its idle interval.
   */
  private void pollAndObserve(Map<NodeName, NodeSpec> nodes) throws InterruptedException {
    Set<NodeName> failedBefore = poller.failed();
    List<NodeName> awaited =
        nodes.keySet().stream().filter(node -> !failedBefore.contains(node)).toList();
    poller.poll(nodes, awaited, AgentSource.TIMEOUT.plusSeconds(1));
    Set<NodeName> failed = poller.failed();
    List<NodeName> lost =
        awaited.stream().filter(failed::contains).filter(this::isObserved).toList();
    if (nodes.keySet().stream().anyMatch(node -> !failed.contains(node) && !isObserved(node))) {
      wakeReconciler.run();
    }
    if (!lost.isEmpty()) {
      wakeReconciler.run();
      long deadline = System.nanoTime() + PASS_TIMEOUT.toNanos();
      long changes = cluster.changes();
      while (lost.stream().anyMatch(this::isObserved) && System.nanoTime() < deadline) {
        cluster.awaitChange(changes, Duration.ofNanos(deadline - System.nanoTime()));
        changes = cluster.changes();
      }
    }
    Optional<Long> passAt = cluster.lastPass().map(ReconcilePass::at);
    if (passAt.isEmpty() || passAt.get() != lastPassAt) {
      lastPassAt = passAt.orElse(0L);
      lastPassSeen = now();
    }
    passOutdated = now().isAfter(lastPassSeen.plus(MAX_PASS_AGE));
  }

  private boolean isObserved(NodeName node) {
    return cluster.lastPass().flatMap(pass -> pass.input().status(node)).isPresent();
  }

  /**
   * The result of the checks.
   *
   * @param complete false if the checks could not run, and the open findings were kept
   */
  private record Conditions(List<Finding> findings, boolean complete) {}

  private Conditions periodicConditions(FindingTracker tracker, boolean leader) {
    Finding unknown;
    try {
      ClusterSnapshot snapshot = snapshot();
      if (!leader || isCurrent(snapshot) || cluster.stallReason().isPresent()) {
        HealthInput input = input(snapshot, tracker);
        if (leader) {
          prober.startRound(input);
        }
        return new Conditions(evaluate(input), true);
      }
      unknown = notObserved();
    } catch (ApiException e) {
      unknown =
          new Finding(
              FindingCode.HEALTH_UNKNOWN,
              Severity.CRITICAL,
              EventSubject.CLUSTER,
              now(),
              "The manager on %s cannot check the cluster: %s.".formatted(self, e.getMessage()),
              "For details, run on %s: pcctl cluster status".formatted(self));
    }
    List<Finding> findings = new ArrayList<>(tracker.open());
    findings.removeIf(unknown::isSameAs);
    findings.add(unknown);
    return new Conditions(findings, false);
  }

  private boolean isCurrent(ClusterSnapshot snapshot) {
    return cluster.raftRole() instanceof RaftRole.Leader && snapshot.reconciled() && !passOutdated;
  }

  private Finding notObserved() {
    return new Finding(
        FindingCode.HEALTH_UNKNOWN,
        Severity.WARNING,
        EventSubject.CLUSTER,
        now(),
        "The manager on %s has no current observations from a leader.".formatted(self),
        "This is normal for a few seconds after a leader change. If it persists, run on %s: journalctl -u personal-containers-manager"
            .formatted(self));
  }

  /**
   * Returns the snapshot to display, which has the last known facts of slow nodes. Without a
   * leader, timeouts are a consequence of the lost quorum, and are displayed as they are.
   */
  public ClusterSnapshot snapshot() {
    ClusterSnapshot observed = context.snapshot();
    return cluster.raftRole() instanceof RaftRole.NoLeader
        ? observed
        : lastKnown.fill(observed, node -> isBusy(node, observed), now());
  }

  /** Like {@link #snapshot}, but first checks for up to a second that slow nodes still respond. */
  public ClusterSnapshot verifiedSnapshot() throws InterruptedException {
    ClusterSnapshot snapshot = snapshot();
    if (snapshot.slow().isEmpty() || polledRecently()) {
      return snapshot;
    }
    poll(snapshot);
    return snapshot();
  }

  /**
   * A busy agent can miss a few polls, while Raft or the swarm still receives the node's
   * heartbeats.
   */
  private boolean isBusy(NodeName node, ClusterSnapshot observed) {
    boolean isRunning =
        new ManagerView(cluster, self)
                .all().stream()
                    .anyMatch(manager ->
                        manager.node().equals(node)
                            && manager.state() != ClusterStatus.ManagerState.UNREACHABLE)
            || NodeHealthCheck.isReadyInSwarm(node, observed.input());
    return poller.responds(node) || (isRunning && !poller.hasStopped(node));
  }

  private List<Finding> evaluate(HealthInput input) {
    VolumeState.all(input)
        .forEach(volume -> healRates.update(volume.name(), input.now(), volume.pendingFiles()));
    return HealthChecks.evaluate(input);
  }

  private HealthInput input(ClusterSnapshot snapshot, FindingTracker tracker) {
    return new HealthInput(
        now(),
        self,
        snapshot.input(),
        snapshot.plan(),
        new StatusView(cluster, self).of(snapshot, context.leader(self)),
        LeaderProblems.of(snapshot.input(), cluster, self),
        poller.reports(snapshot.input()),
        cluster.documents(),
        prober.failures(),
        tracker.open());
  }

  /** Returns the status of all volumes, from measurements that are at most a second old. */
  public VolumeStatusList volumes(ClusterSnapshot snapshot) throws InterruptedException {
    if (!polledRecently()) {
      poll(snapshot);
    }
    HealthInput input = input(snapshot, tracker(cluster.raftRole()));
    return new VolumeStatusView(input, reportWithoutPolling(snapshot), healRates).all();
  }

  private boolean polledRecently() {
    return !now().isBefore(refreshed) && now().isBefore(refreshed.plus(REFRESH_TIME));
  }

  private void poll(ClusterSnapshot snapshot) throws InterruptedException {
    Set<NodeName> awaited = new TreeSet<>(snapshot.input().statuses().keySet());
    awaited.addAll(snapshot.slow().keySet());
    poller.poll(snapshot.input().spec().nodes(), awaited, refreshTimeout);
    refreshed = now();
  }

  /**
   * Returns the current health. If there is a problem, it polls the agents first, which takes at
   * most a second, so that the report reflects a repair.
   */
  public HealthReport report(ClusterSnapshot snapshot) throws InterruptedException {
    HealthReport report = reportWithoutPolling(snapshot);
    Set<NodeName> reachable = snapshot.input().statuses().keySet();
    boolean complete = poller.reports(snapshot.input()).keySet().containsAll(reachable);
    if (complete && (report.health() == HealthState.HEALTHY || polledRecently())) {
      return report;
    }
    poll(snapshot);
    return reportWithoutPolling(snapshot);
  }

  /** Returns the health from the snapshot and the agents' latest reports. Does not block. */
  public HealthReport reportWithoutPolling(ClusterSnapshot snapshot) {
    FindingTracker tracker = tracker(cluster.raftRole());
    List<Finding> conditions = evaluate(input(snapshot, tracker));
    List<Finding> findings = new ArrayList<>(tracker.visible(conditions, now()));
    if (!isCurrent(snapshot) && FindingTracker.isHealthy(findings)) {
      findings.add(notObserved().asUnconfirmed());
    }
    return HealthReport.of(now(), findings);
  }

  /** Returns the open findings as of the last periodic evaluation; empty on a follower. */
  public Optional<HealthReport> latest() {
    return latest;
  }

  private synchronized FindingTracker tracker(RaftRole role) {
    Optional<Long> term = leaderTerm(role);
    if (session.filter(current -> current.leaderTerm().equals(term)).isEmpty()) {
      List<Finding> stored = OpenFindingsRecord.load(cluster.documents());
      session = Optional.of(new Session(term, new FindingTracker(stored, now())));
    }
    return session.orElseThrow().tracker();
  }

  private static Optional<Long> leaderTerm(RaftRole role) {
    return role instanceof RaftRole.Leader(long term) ? Optional.of(term) : Optional.empty();
  }

  private synchronized void reset() {
    session = Optional.empty();
    latest = Optional.empty();
    passOutdated = false;
    prober.clear();
    poller.retain(Map.of());
  }

  /** Records the events only after the commit, so that the next leader does not repeat them. */
  private void store(List<Finding> all) {
    List<Finding> open = all.stream().limit(OpenFindingsRecord.MAX_FINDINGS).toList();
    SortedMap<DocumentName, StoredDocument> documents = cluster.documents();
    List<Finding> stored = OpenFindingsRecord.load(documents);
    List<Finding> opened = without(open, stored);
    List<Finding> closed = without(stored, open);
    if ((!opened.isEmpty() || !closed.isEmpty())
        && cluster.write(List.of(new OpenFindingsRecord(open).write(documents)))
            instanceof StoreResult.Committed) {
      closed.forEach(this::recordClosed);
      opened.forEach(this::recordOpened);
    }
  }

  private static List<Finding> without(List<Finding> findings, List<Finding> others) {
    return findings.stream().filter(found -> others.stream().noneMatch(found::isSameAs)).toList();
  }

  /**
   * No leader ever sees a loss of quorum, so the first of the surviving managers records it. The
   * event is stored when quorum is back.
   */
  private void announceQuorumLoss(HealthReport report) {
    boolean first =
        cluster.peers().connected().stream().noneMatch(other -> other.compareTo(self) < 0);
    if (first && announcedQuorumLoss.isEmpty()) {
      announcedQuorumLoss = find(report, FindingCode.QUORUM_LOST);
      announcedQuorumLoss.ifPresent(this::recordOpened);
    }
  }

  private static Optional<Finding> find(HealthReport report, FindingCode code) {
    return report.findings().stream()
        .filter(finding -> finding.code() == code && finding.subject().equals(EventSubject.CLUSTER))
        .findFirst();
  }

  private void recordOpened(Finding finding) {
    ClusterEvent.Severity severity =
        switch (finding.severity()) {
          case INFO -> ClusterEvent.Severity.INFO;
          case WARNING -> ClusterEvent.Severity.WARNING;
          case CRITICAL -> ClusterEvent.Severity.ERROR;
        };
    context
        .eventLog()
        .record(
            EventType.FINDING_OPENED,
            severity,
            finding.subject(),
            finding.code() + ": " + finding.message());
  }

  private void recordClosed(Finding finding) {
    context
        .eventLog()
        .record(
            EventType.FINDING_CLOSED, finding.subject(), finding.code() + " is no longer reported");
  }

  private Instant now() {
    return context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public void close() {
    task.ifPresent(PeriodicTask::stop);
  }
}
