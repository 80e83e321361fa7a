package org.personalcontainers.lab.sim;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.lab.sim.oracle.BlockOracle;
import org.personalcontainers.lab.sim.oracle.ConvergenceOracle;
import org.personalcontainers.lab.sim.oracle.DeadNodes;
import org.personalcontainers.lab.sim.oracle.DeletionOracle;
import org.personalcontainers.lab.sim.oracle.Deviation;
import org.personalcontainers.lab.sim.oracle.InvariantViolationException;
import org.personalcontainers.lab.sim.oracle.StoreContent;
import org.personalcontainers.lab.sim.oracle.Tolerance;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/**
 * One run: it bootstraps a cluster, injects faults, stops them and checks that the cluster
 * converges.
 */
public final class Simulation {
  /**
   * The cluster must converge within this time after the last fault. The slowest daemon takes two
   * minutes.
   */
  private static final long CONVERGENCE_TIMEOUT = 1_200_000;

  static final long FIRST_BOOTSTRAP = 100;
  private static final long TICK = 5_000;

  /** After this much idle time, the plan's remaining waits will not end by themselves. */
  private static final long LONG_IDLE = 180_000;

  /** How long the operator delays an approval while the cluster is still busy. */
  private static final long APPROVAL_DELAY = 60_000;

  private static final int MAX_APPROVALS = 40;

  private final Scenario scenario;
  private final SimulationContext context;
  private final TreeSet<Tolerance> tolerances = new TreeSet<>();
  private long lastBusyAt;

  private Simulation(
      long seed, Scenario scenario, PlanFunction planner, RunHistory.Tracing tracing) {
    this.scenario = scenario;
    this.context =
        new SimulationContext(
            SimRandom.of(seed ^ 0x5ee_d0_f_c4a_05L), planner, scenario.spec(), tracing);
  }

  /** Returns the scenario for a seed. Every fifth has block volumes if it uses Gluster. */
  static Scenario scenario(long seed) {
    SimRandom random = SimRandom.of(seed);
    Scenario scenario = FaultGenerator.generate(random);
    return seed % 5 == 2 ? BlockScenarios.addTo(scenario, random.split()) : scenario;
  }

  /** The same seed, scenario and planner produce the same run. */
  static Result run(
      long seed, Scenario scenario, PlanFunction planner, RunHistory.Tracing tracing) {
    Simulation simulation = new Simulation(seed, scenario, planner, tracing);
    Outcome outcome;
    try {
      outcome = simulation.execute();
    } catch (InvariantViolationException violation) {
      outcome = new Outcome.Failed(violation.invariant(), violation.detail());
    }
    SimulationContext context = simulation.context;
    return new Result(
        outcome,
        context.coverage(),
        context.history().lines(),
        context.history().passes(),
        context.crashInjector().points(),
        simulation.tolerances,
        context.operator().interventions());
  }

  /** The outcome of a run. */
  public sealed interface Outcome {
    /** The cluster matches the spec. */
    record Converged() implements Outcome {}

    /** The cluster matches the spec except for what a permanently failed node explains. */
    record ConvergedExceptDeadNodes() implements Outcome {}

    record Failed(String invariant, String detail) implements Outcome {}

    default String describe() {
      return switch (this) {
        case Converged _ -> "converged";
        case ConvergedExceptDeadNodes _ -> "converged except for dead nodes";
        case Failed(String invariant, String detail) -> invariant + ": " + detail;
      };
    }
  }

  /** How often the operator granted approvals and recovered the cluster. */
  record Interventions(int approvals, int recoveries) {
    static final Interventions NONE = new Interventions(0, 0);
  }

  record Result(
      Outcome outcome,
      FaultCoverage coverage,
      List<String> history,
      int passes,
      List<CrashInjector.ReachedPoint> points,
      SortedSet<Tolerance> tolerances,
      Interventions interventions) {
    Result {
      tolerances = SortedCopies.copy(tolerances);
    }
  }

  private Outcome execute() {
    scenario.spec().nodes().values().forEach(context::add);
    NodeName first = context.random().pick(scenario.spec().nodes().keySet());
    context.timeline().after(FIRST_BOOTSTRAP, () -> context.operator().bootstrap(first));
    context.faultInjector().schedule(scenario);
    context.timeline().runUntil(scenario.faultsEnd());
    context.history().log(() -> "-- faults stop --");
    context.faultInjector().stopFaults();
    settle();
    Outcome outcome = evaluate();
    long end = context.timeline().now() + LONG_IDLE;
    while (outcome instanceof Outcome.Failed && context.timeline().now() < end) {
      tolerances.add(Tolerance.LATE_CONVERGENCE);
      advance();
      if (waitsForApproval()) {
        settle();
      }
      outcome = evaluate();
    }
    return outcome;
  }

  private void advance() {
    context.timeline().runUntil(context.timeline().now() + TICK);
    if (context.nodes().all().stream().anyMatch(node -> node.agent().isBusy())) {
      lastBusyAt = context.timeline().now();
    }
  }

  private void settle() {
    long end = context.timeline().now() + CONVERGENCE_TIMEOUT;
    int approvals = 0;
    long nextApproval = context.timeline().now() + APPROVAL_DELAY;
    while (context.timeline().now() < end) {
      advance();
      expectNoDataLoss();
      context.operator().recoverIfSuperseded();
      boolean needsApproval = waitsForApproval() && approvals < MAX_APPROVALS;
      if (isIdle() && !needsApproval) {
        expectConverged();
        return;
      }
      if (needsApproval && (isIdle() || context.timeline().now() > nextApproval)) {
        approvals++;
        nextApproval = context.timeline().now() + APPROVAL_DELAY;
        context.operator().approveAll();
      }
    }
    throw new InvariantViolationException(
        "CONVERGES",
        "not converged after " + CONVERGENCE_TIMEOUT / 1000 + " s: " + describeLastPlan());
  }

  private void expectConverged() {
    Optional<RunVerdict> verdict = context.store().newest().map(this::verdict);
    List<DeferredChange> endless = verdict.map(RunVerdict::endlessWaits).orElse(List.of());
    if (!endless.isEmpty()) {
      throw new InvariantViolationException("CONVERGES", "these waits never end: " + endless);
    }
  }

  private RunVerdict verdict(StoreContent content) {
    return new RunVerdict(waiting(), new DeadNodes(context.power().dead(), content.ledger()));
  }

  private String describeLastPlan() {
    return context
        .leader()
        .flatMap(SimManager::lastPlan)
        .map(plan -> "the last plan has steps " + plan.steps() + ", waiting " + plan.waiting())
        .orElse("there is no leader");
  }

  /** No fault destroys the last replica of any data, so data loss is a product bug. */
  private void expectNoDataLoss() {
    if (!context.machines().world().volumesWithDataLoss().isEmpty()) {
      throw new InvariantViolationException(
          "NO_DATA_LOSS",
          "no brick has all data written to " + context.machines().world().volumesWithDataLoss());
    }
  }

  /**
   * A job can run longer than any timeout. The run waits for it, whichever leader dispatched it.
   */
  private boolean isIdle() {
    Optional<SimManager> leader = context.leader();
    long idle =
        Math.min(leader.map(SimManager::idleFor).orElse(0L), context.timeline().now() - lastBusyAt);
    // The cluster can have been idle for long during a fault, and needs time after its end.
    boolean recovered = context.timeline().now() > scenario.faultsEnd() + APPROVAL_DELAY;
    return (idle > LONG_IDLE && recovered)
        || (idle > TICK
            && isFresh(leader)
            && leader.flatMap(SimManager::lastPlan).filter(Plan::isConverged).isPresent());
  }

  /** Only a pass that ran after the faults stopped reflects their effects. */
  private boolean isFresh(Optional<SimManager> leader) {
    return leader
        .flatMap(SimManager::lastPlanned)
        .filter(at -> at > scenario.faultsEnd())
        .isPresent();
  }

  private List<DeferredChange> waiting() {
    return context.leader().flatMap(SimManager::lastPlan).map(Plan::waiting).orElse(List.of());
  }

  private boolean waitsForApproval() {
    return waiting().stream().anyMatch(w -> w.reason() instanceof Reason.NeedsApproval);
  }

  private Outcome evaluate() {
    Optional<StoreContent> content = context.store().newest();
    return content.isPresent()
        ? evaluate(content.get())
        : new Outcome.Failed("BOOTSTRAPS", "no cluster was bootstrapped");
  }

  private Outcome evaluate(StoreContent content) {
    Optional<String> leftover = DeletionOracle.leftover(content.ledger(), machines().values());
    if (leftover.isPresent()) {
      return new Outcome.Failed("VOLUME_DELETED", leftover.get());
    }
    Optional<String> misplaced = new BlockOracle(content, machines()).deviation();
    if (misplaced.isPresent()) {
      return new Outcome.Failed("BLOCK_VOLUMES_SERVED", misplaced.get());
    }
    RunVerdict verdict = verdict(content);
    List<Deviation> deviations = ConvergenceOracle.deviations(content.spec(), machines());
    Outcome outcome = verdict.evaluate(deviations);
    if (!(outcome instanceof Outcome.Failed)) {
      tolerances.addAll(verdict.tolerances(deviations));
    }
    return outcome;
  }

  private SortedMap<NodeName, NodeStatus> machines() {
    TreeMap<NodeName, NodeStatus> machines = new TreeMap<>();
    context.nodes().all().stream()
        .filter(SimNode::isOn)
        .forEach(node -> machines.put(node.name(), context.machines().observe(node.name())));
    return machines;
  }
}
