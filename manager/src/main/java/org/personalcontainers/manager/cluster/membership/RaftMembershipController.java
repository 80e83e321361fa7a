package org.personalcontainers.manager.cluster.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.planner.DesiredManagers;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.encryption.StoreEncryption;
import org.personalcontainers.manager.store.events.EventSink;

/**
 * Adds and removes Raft members until they match the desired managers, while this manager is the
 * leader. It is level-triggered: each pass starts from the store and the other managers' responses.
 */
public final class RaftMembershipController implements AutoCloseable {
  private static final Duration BOOTSTRAP_GRACE = Duration.ofSeconds(10);

  private final Services services;
  private final Supplier<Optional<ReconcilePass>> lastPass;
  private final PeriodicTask task;
  private final long startedAt = System.nanoTime();

  private final MembershipSchedule schedule = new MembershipSchedule(System::nanoTime);
  private final OutdatedLeaderHandover handover;

  /** From the last pass. Only for display; no later pass depends on it. */
  private volatile SortedMap<NodeName, String> unreachable = Collections.emptySortedMap();

  /** The members after the last pass. */
  private Set<MemberId> lastMembers = Set.of();

  private long lastTerm;

  /**
   * The dependencies that stay the same while a manager runs.
   *
   * @param encryption the encryption layer of the store
   * @param group the name of the Raft group
   * @param eventLog receives events for users
   */
  public record Services(
      DocumentStore store,
      StoreEncryption encryption,
      String group,
      MemberId self,
      ManagerClient client,
      Stopwatch stopwatch,
      EventSink eventLog,
      Consumer<String> log) {}

  RaftMembershipController(Services services, Supplier<Optional<ReconcilePass>> lastPass) {
    this.services = services;
    this.lastPass = lastPass;
    this.task =
        new PeriodicTask(
            "check or update the Raft members", MembershipSchedule.MIN_INTERVAL, services.log());
    this.handover = new OutdatedLeaderHandover(services, System::nanoTime);
  }

  /**
   * Starts the controller on its own thread.
   *
   * @param lastPass the last reconcile pass; empty if this manager is not the leader
   */
  public static RaftMembershipController start(
      Services services, Supplier<Optional<ReconcilePass>> lastPass) {
    RaftMembershipController controller = new RaftMembershipController(services, lastPass);
    services.store().onChange(controller.task::wake);
    controller.task.repeat(
        Duration.ZERO, MembershipSchedule.MIN_INTERVAL, controller::runPassIfDue);
    return controller;
  }

  /** A failure is retried in a later pass, with a backoff up to the health check interval. */
  private void runPassIfDue() throws InterruptedException {
    if (!isDue()) {
      return;
    }
    var before = services.store().members();
    schedule.onPassStarted();
    try {
      runPass();
    } finally {
      schedule.onPassEnded(!before.equals(services.store().members()));
    }
  }

  private boolean isDue() {
    return planningInput()
        .map(input ->
            !isBootstrapping(input)
                && schedule.isDue(isConverged(input), input.statuses().keySet()))
        .orElseGet(handover::isDue);
  }

  /**
   * Delays additional managers right after bootstrap. The nodes are busy with their first steps,
   * and have spare time while Gluster starts the first volume.
   */
  private boolean isBootstrapping(PlanningInput input) {
    return services.store().members().size() == 1
        && System.nanoTime() - startedAt < BOOTSTRAP_GRACE.toNanos()
        && input.spec().storage().driver() == StorageSpec.Driver.GLUSTER
        && input.spec().storage().volumes().keySet().stream()
            .noneMatch(volume -> input.volume(volume).isPresent());
  }

  private boolean isConverged(PlanningInput input) {
    var members = memberNodes();
    return members.size() == services.store().members().size()
        && members.equals(DesiredManagers.of(input, members));
  }

  private SortedSet<NodeName> memberNodes() {
    SortedSet<NodeName> nodes = new TreeSet<>();
    services.store().members().keySet().forEach(member -> nodes.add(member.node()));
    return nodes;
  }

  private Optional<PlanningInput> planningInput() {
    return services.store().role() instanceof RaftRole.Leader(long term)
        ? lastPass.get().filter(pass -> pass.term() == term).map(ReconcilePass::input)
        : Optional.empty();
  }

  /** Runs one pass if this manager is the leader. Blocks. */
  void runPass() throws InterruptedException {
    if (services.store().role() instanceof RaftRole.Leader(long term)) {
      Optional<ReconcilePass> pass = lastPass.get().filter(candidate -> candidate.term() == term);
      if (pass.isPresent()) {
        runPass(pass.get().input(), new MembershipContext(services, term, pass.get().state()));
      } else if (handover.isDue()) {
        handover.run(term);
      }
    }
  }

  private void runPass(PlanningInput input, MembershipContext context) throws InterruptedException {
    recordLateJoins(context);
    var desired = DesiredManagers.of(input, memberNodes());
    // The firewall blocks a lost node until it is reset, so it could not vote.
    desired.removeAll(input.ledger().lostNodes());
    new MembershipPass(services.store(), context, desired, input.statuses()).run();
    unreachable = context.unreachable();
    lastMembers = Set.copyOf(context.members());
    lastTerm = context.term();
    new PendingManagerShutdowns(services.store())
        .stopAll(context, desired, input.statuses().keySet());
  }

  /** Records members that joined between two passes, after the wait for them had timed out. */
  private void recordLateJoins(MembershipContext context) {
    if (context.term() == lastTerm) {
      context.members().stream()
          .filter(member -> !lastMembers.contains(member))
          .forEach(context::recordJoined);
    }
  }

  /**
   * Returns the nodes whose managers did not respond in the last pass, with the reasons. Empty if
   * this manager is not the leader.
   */
  public SortedMap<NodeName, String> unreachable() {
    return planningInput().isPresent() ? unreachable : Collections.emptySortedMap();
  }

  @Override
  public void close() {
    task.stop();
    services.client().close();
  }

  /**
   * Makes a leader step down if it cannot read the cluster state because a newer manager wrote it.
   * Nothing would be reconciled while it is the leader. It remains a Raft member.
   */
  static final class OutdatedLeaderHandover {
    /** Limits how fast leadership rotates if the other managers are outdated too. */
    static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    private final RaftMembershipController.Services services;
    private final LongSupplier nanoClock;
    private long nextAttempt;

    OutdatedLeaderHandover(RaftMembershipController.Services services, LongSupplier nanoClock) {
      this.services = services;
      this.nanoClock = nanoClock;
      this.nextAttempt = nanoClock.getAsLong();
    }

    boolean isDue() {
      return store().role() instanceof RaftRole.Leader
          && store().members().size() > 1
          && nanoClock.getAsLong() - nextAttempt >= 0
          && !canReadState();
    }

    private DocumentStore store() {
      return services.store();
    }

    private boolean canReadState() {
      try {
        Optional<ClusterState> _ = ClusterStateDocument.of(store());
        return !StateSchema.CURRENT.isOlderThan(store());
      } catch (DecodeException e) {
        return false;
      }
    }

    /** Blocks. If the others elect no leader, this manager is elected again and retries. */
    void run(long term) {
      Duration delay = tryStepDown(term) ? MIN_INTERVAL : MembershipSchedule.MIN_INTERVAL;
      nextAttempt = nanoClock.getAsLong() + delay.toNanos();
    }

    /**
     * A new leader may not have applied all its entries yet. Only a quorum round ensures that it
     * reads the latest state.
     */
    private boolean tryStepDown(long term) {
      StoreResult round = store().confirmLeadership(term);
      if (!(round instanceof StoreResult.Committed || round instanceof StoreResult.Incompatible)
          || canReadState()) {
        return false;
      }
      StoreResult result = store().remove(services.self());
      if (result instanceof StoreResult.NotLeader) {
        services
            .eventLog()
            .record(
                EventType.MANAGER_OUTDATED,
                EventSubject.node(services.self().node()),
                "manager is too old to read the cluster state and is transferring leadership; upgrade"
                    + " personal-containers-manager on this node");
        return true;
      }
      services.log().accept("leadership transfer failed: " + result.describe());
      return false;
    }
  }

  /** Schedules membership passes, backing off while nothing changes. */
  static final class MembershipSchedule {
    /** The initial interval between passes while there is work to do. */
    static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    /** How often the leader verifies the identity of all managers. */
    static final Duration HEALTH_CHECK_INTERVAL = Duration.ofSeconds(30);

    private final LongSupplier nanoClock;
    private Duration interval = MIN_INTERVAL;
    private long lastPassAt;
    private Set<NodeName> lastReachable = Set.of();

    MembershipSchedule(LongSupplier nanoClock) {
      this.nanoClock = nanoClock;
      this.lastPassAt = nanoClock.getAsLong() - HEALTH_CHECK_INTERVAL.toNanos();
    }

    /**
     * Returns whether a pass is due. A change in the reachable nodes resets the backoff, because
     * earlier passes may have failed for lack of that node.
     *
     * @param reachable the reachable nodes
     */
    boolean isDue(boolean converged, Set<NodeName> reachable) {
      if (!reachable.equals(lastReachable)) {
        lastReachable = Set.copyOf(reachable);
        interval = MIN_INTERVAL;
      }
      Duration delay = converged ? HEALTH_CHECK_INTERVAL : interval;
      return nanoClock.getAsLong() - lastPassAt >= delay.toNanos();
    }

    void onPassStarted() {
      lastPassAt = nanoClock.getAsLong();
    }

    void onPassEnded(boolean changed) {
      interval =
          changed
              ? MIN_INTERVAL
              : Collections.min(List.of(interval.multipliedBy(2), HEALTH_CHECK_INTERVAL));
    }
  }
}
