package org.personalcontainers.lab.sim;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.reconciler.ReconcileTiming;
import org.personalcontainers.manager.control.reconciler.Reconciler;
import org.personalcontainers.manager.control.reconciler.ReconcilerClock;
import org.personalcontainers.manager.control.reconciler.ReconcilerDependencies;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;

/**
 * A simulated manager. It follows a leader, or starts an election when its election timer expires.
 */
final class SimManager {
  private static final long TICK = 500;

  private final SimulationContext context;
  private final SimNode node;
  private Reconciler reconciler;
  private Optional<Long> term = Optional.empty();
  private State state = State.DEAD;
  private long incarnation;
  private long pausedUntil;
  private long electionDeadline;
  private long lastRound;

  /** Whether the process is running. */
  private enum State {
    ALIVE,
    DEAD
  }

  /**
   * The clock of one process. Its timers are dropped when the process dies and delayed while it is
   * paused.
   */
  private final class ProcessClock implements ReconcilerClock {
    private final long owner = incarnation;

    @Override
    public long now() {
      return context.timeline().now();
    }

    @Override
    public void schedule(long delay, Runnable action) {
      context.timeline().after(delay, () -> whenAwake(owner, action));
    }
  }

  SimManager(SimulationContext context, SimNode node) {
    this.context = context;
    this.node = node;
    this.reconciler = newReconciler();
  }

  private Reconciler newReconciler() {
    ReconcilerClock clock = new ProcessClock();
    SimStateStore store = new SimStateStore(context, node, clock);
    SimAgentConnections agents = new SimAgentConnections(context, node, clock);
    HistoryListener listener = new HistoryListener(context.history(), node);
    return new Reconciler(
        new ReconcilerDependencies(
            clock,
            store,
            agents,
            context.planner(),
            listener,
            ReconcileTiming.DEFAULT,
            (_, _) -> List.of()));
  }

  void start() {
    incarnation++;
    state = State.ALIVE;
    pausedUntil = 0;
    term = Optional.empty();
    reconciler = newReconciler();
    resetElectionTimer();
    later(TICK, this::tick);
  }

  void kill() {
    incarnation++;
    state = State.DEAD;
    term = Optional.empty();
  }

  void pause(long milliseconds) {
    pausedUntil = context.timeline().now() + milliseconds;
  }

  boolean isResponsive() {
    return state == State.ALIVE && pausedUntil <= context.timeline().now();
  }

  SimNode node() {
    return node;
  }

  /** Returns the term in which this manager believes it is the leader. */
  Optional<Long> term() {
    return term;
  }

  Optional<ReconcilePass> lastPass() {
    return reconciler.lastPass();
  }

  void submit(StateChangeRequest change, Consumer<CommitResult> callback) {
    reconciler.request(change, callback);
  }

  Optional<Plan> lastPlan() {
    return reconciler.lastPass().map(ReconcilePass::plan);
  }

  /** Returns the time of the last reconcile pass. */
  Optional<Long> lastPlanned() {
    return reconciler.lastPass().map(ReconcilePass::at);
  }

  long idleFor() {
    return reconciler.idleFor();
  }

  /** Submits an operator's change. It is applied between two passes or not at all. */
  void request(UnaryOperator<ClusterState> change) {
    reconciler.request(
        state -> new StateChangeRequest.Proposal.Accepted(change.apply(state)),
        result -> context.history().log(() -> "the operator receives: " + result));
  }

  void resetElectionTimer() {
    electionDeadline = context.timeline().now() + context.random().between(1_200L, 2_400L);
  }

  /**
   * Returns true if this leader has recorded that an agent saw a higher fence. The operator must
   * then recover the cluster.
   */
  boolean isSuperseded() {
    return term.isPresent()
        && node.disk()
            .replica()
            .saved()
            .filter(saved -> saved.content().state().supersededBy().isPresent())
            .isPresent();
  }

  private void tick() {
    if (term.isPresent()) {
      heartbeat(term.get());
    } else if (electionDeadline <= context.timeline().now()) {
      startElection();
    }
    later(TICK, this::tick);
  }

  /** Confirms leadership with a quorum, and steps down if the lease expires without one. */
  private void heartbeat(long currentTerm) {
    long now = context.timeline().now();
    context.store().invite(node);
    switch (context.store().round(node, currentTerm)) {
      case SimRaft.Outcome.Committed(var saved) -> {
        lastRound = now;
        context.nodes().of(saved.content().voters()).stream()
            .filter(voter -> !voter.equals(node))
            .filter(voter -> context.network().reaches(node.name(), voter.name()))
            .forEach(voter -> voter.manager().resetElectionTimer());
      }
      case SimRaft.Outcome.Unknown unknown -> {
        if (now - lastRound > ReconcileTiming.LEASE_MILLIS) {
          stepDown("no quorum for " + (now - lastRound) + " ms");
        }
      }
    }
  }

  private void stepDown(String reason) {
    context.history().log(() -> node.name() + " steps down: " + reason);
    term = Optional.empty();
    reconciler.becomeFollower(reason);
    resetElectionTimer();
  }

  private void startElection() {
    resetElectionTimer();
    context.store().invite(node);
    term = context.store().elect(node);
    term.ifPresent(newTerm -> {
      context.history().onElected(node.name(), newTerm);
      lastRound = context.timeline().now();
      reconciler.becomeLeader(newTerm);
    });
  }

  private void later(long delay, Runnable action) {
    new ProcessClock().schedule(delay, action);
  }

  private void whenAwake(long expectedIncarnation, Runnable action) {
    if (incarnation != expectedIncarnation) {
      return;
    }
    long now = context.timeline().now();
    if (pausedUntil > now) {
      context.timeline().at(pausedUntil, () -> whenAwake(expectedIncarnation, action));
    } else {
      action.run();
    }
  }
}
