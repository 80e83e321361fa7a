package org.personalcontainers.manager.cluster.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.manager.control.planner.DesiredManagers;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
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
        .map(
            input ->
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
}
