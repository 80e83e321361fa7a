package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.NodeName;

/** Counts the crash points of a run and kills a process or node at the selected point. */
final class CrashInjector {
  private static final long NODE_DOWNTIME = 8_000;
  private static final long PROCESS_DOWNTIME = 2_000;

  private final SimulationContext context;
  private final List<ReachedPoint> points = new ArrayList<>();
  private Optional<ScenarioEvent.Killed> armed = Optional.empty();

  /** The job that is currently applying its effects. */
  private record ActiveJob(int number, NodeStep step) {}

  private int claims;
  private int commits;
  private int jobs;
  private Optional<ActiveJob> activeJob = Optional.empty();
  private int effects;

  CrashInjector(SimulationContext context) {
    this.context = context;
  }

  /** What is killed. NODE is the node that executes the step or makes the claim. */
  enum Victim {
    AGENT,
    MANAGER,
    NODE,
    LEADER_NODE,
    ALL_NODES
  }

  /** The kinds of crash point. */
  enum Kind {
    CLAIM_GRANTED,
    COMMITTED,
    JOB_START,
    AFTER_EFFECT,
    JOB_END
  }

  /**
   * Identifies a crash point.
   *
   * @param number the ordinal among points of its kind; for effects and job ends, the job's number
   * @param effect the ordinal of the effect within the job, otherwise 0
   */
  record CrashPoint(Kind kind, int number, int effect) {}

  /** A crash point that a run reached, with a description. */
  record ReachedPoint(CrashPoint point, String description) {}

  List<ReachedPoint> points() {
    return List.copyOf(points);
  }

  void arm(ScenarioEvent.Killed killed) {
    armed = Optional.of(killed);
  }

  void onClaimGranted(SimNode proposer, NodeName granter) {
    claims++;
    CrashPoint point = new CrashPoint(Kind.CLAIM_GRANTED, claims, 0);
    recordPoint(point, granter + " grants the claim of " + proposer.name());
    crashSoon(point, proposer);
  }

  void onCommit(SimNode leader) {
    commits++;
    CrashPoint point = new CrashPoint(Kind.COMMITTED, commits, 0);
    recordPoint(point, leader.name() + " commits the cluster state");
    crashSoon(point, leader);
  }

  /** Returns the number of the new job. */
  int onJobStart(SimNode node, NodeStep step) {
    jobs++;
    CrashPoint point = new CrashPoint(Kind.JOB_START, jobs, 0);
    recordPoint(point, step.description());
    crashSoon(point, node);
    return jobs;
  }

  /** Attributes subsequent effects to this job. */
  void onJobExecute(int number, NodeStep step) {
    activeJob = Optional.of(new ActiveJob(number, step));
    effects = 0;
  }

  void afterEffect(SimNode node, String description) {
    ActiveJob job = activeJob.orElseThrow();
    effects++;
    CrashPoint point = new CrashPoint(Kind.AFTER_EFFECT, job.number(), effects);
    recordPoint(point, node.name() + ": " + description);
    crashNow(point, node, job.step());
  }

  /** Called when the job is complete but its result has not been sent. */
  void onJobEnd(SimNode node, int number, NodeStep step) {
    CrashPoint point = new CrashPoint(Kind.JOB_END, number, 0);
    recordPoint(point, node.name() + " is about to report the result");
    crashNow(point, node, step);
  }

  private void recordPoint(CrashPoint point, String description) {
    if (context.history().isTracing()) {
      points.add(new ReachedPoint(point, description));
    }
  }

  /** Crashes right after the current event. */
  private void crashSoon(CrashPoint point, SimNode target) {
    victim(point).ifPresent(victim -> context.timeline().after(0, () -> kill(victim, target)));
  }

  private void crashNow(CrashPoint point, SimNode target, NodeStep step) {
    Optional<Victim> victim = victim(point);
    if (victim.isPresent() && interrupts(victim.get(), target, step)) {
      throw new InjectedCrashException(point.toString(), () -> kill(victim.get(), target));
    }
    victim.ifPresent(other -> kill(other, target));
  }

  /** Each armed crash fires only once. */
  private Optional<Victim> victim(CrashPoint point) {
    Optional<Victim> victim =
        armed.filter(killed -> killed.moment().equals(point)).map(ScenarioEvent.Killed::victim);
    if (victim.isPresent()) {
      armed = Optional.empty();
    }
    return victim;
  }

  /** Returns true if killing the victim interrupts the step. */
  private boolean interrupts(Victim victim, SimNode actor, NodeStep step) {
    return switch (victim) {
      case AGENT -> runsInAgent(step);
      case NODE, ALL_NODES -> true;
      case MANAGER -> false;
      case LEADER_NODE -> context.leader().filter(m -> m.node().equals(actor)).isPresent();
    };
  }

  /** A daemon continues a request even if the agent that sent it has died. */
  private static boolean runsInAgent(NodeStep step) {
    return switch (step) {
      case HostStep _, BlockStep _ -> true;
      case SwarmStep swarm -> false;
      case StorageStep storage -> !(storage instanceof PoolStep);
    };
  }

  private void kill(Victim victim, SimNode target) {
    context.history().log(() -> "## " + victim + " is killed at " + target.name());
    switch (victim) {
      case AGENT -> target.agent().restart();
      case MANAGER -> context.leader().ifPresent(CrashInjector::killManager);
      case NODE -> context.power().powerOff(target, NODE_DOWNTIME);
      case LEADER_NODE ->
          context.leader().ifPresent(m -> context.power().powerOff(m.node(), NODE_DOWNTIME));
      case ALL_NODES ->
          context.nodes().all().forEach(node -> context.power().powerOff(node, NODE_DOWNTIME));
    }
  }

  private static void killManager(SimManager manager) {
    manager.kill();
    manager.node().later(PROCESS_DOWNTIME, manager::start);
  }
}
