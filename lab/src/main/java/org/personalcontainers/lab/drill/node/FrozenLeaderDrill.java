package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.Locale;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.drill.harness.TargetProcess;
import org.personalcontainers.lab.real.RealNode;

/** Pauses the leader's process for a minute. After it resumes, it must not act on its old state. */
public final class FrozenLeaderDrill implements Drill {
  private static final Duration PAUSE_TIME = Duration.ofMinutes(1);
  private static final Duration OBSERVATION_TIME = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Override
  public String name() {
    return "leader-frozen";
  }

  @Override
  public String description() {
    return "pause the leader's process for a minute; it must dispatch no steps after it resumes";
  }

  @Override
  public void run(DrillContext context) {
    ManagerProbe managers = new ManagerProbe(context);
    RealNode oldLeader = managers.leader();
    RealNode other = managers.others(oldLeader).getFirst();
    setLabel(other);
    String pid = TargetProcess.MANAGER.pidOn(oldLeader);
    double dispatched = ManagerProbe.metric(oldLeader, "steps_dispatched_total");
    long startNanos = System.nanoTime();
    oldLeader.output("kill", "-STOP", pid);
    double electedAfter = awaitNewLeader(context, other, oldLeader.name(), startNanos);
    context.log(String.format(Locale.ROOT, "new leader elected after %.1f s", electedAfter));
    CounterWriter specWriter = CounterWriter.ofSpec(other);
    specWriter.awaitWrites();
    context.await(
        PAUSE_TIME.plusSeconds(10),
        "a minute to pass",
        () -> DrillContext.secondsSince(startNanos) > PAUSE_TIME.toSeconds());
    oldLeader.output("kill", "-CONT", pid);
    long resumedAt = System.nanoTime();
    context.await(
        TIMEOUT,
        "the old leader to step down",
        () -> ManagerProbe.metric(oldLeader, "is_leader") == 0);
    context.await(
        OBSERVATION_TIME.plusSeconds(10),
        "time to pass",
        () -> DrillContext.secondsSince(resumedAt) > OBSERVATION_TIME.toSeconds());
    specWriter.stop();
    assertNoDispatch(context, oldLeader, pid, dispatched);
    context.log("  " + specWriter.assertNoneLost());
    context.awaitHealthy(startNanos, "leader paused and resumed");
  }

  /**
   * Sets a label that the writer changes later, so that a step based on the old spec would be
   * detected.
   */
  private static void setLabel(RealNode node) {
    node.output("pcctl", "node", "label", "pi1", "drill=0", "--yes"); // waits for convergence
  }

  private static double awaitNewLeader(
      DrillContext context, RealNode node, NodeName oldLeader, long startNanos) {
    context.await(
        TIMEOUT,
        "a leader other than " + oldLeader,
        () ->
            ManagerProbe.reportedLeader(node).filter(name -> !name.equals(oldLeader)).isPresent());
    return DrillContext.secondsSince(startNanos);
  }

  /** If the manager had become the leader again, it would be allowed to dispatch steps. */
  private static void assertNoDispatch(
      DrillContext context, RealNode oldLeader, String pid, double before) {
    context.check(TargetProcess.MANAGER.pidOn(oldLeader).equals(pid), "the manager was restarted");
    double after = ManagerProbe.metric(oldLeader, "steps_dispatched_total");
    context.check(
        after == before,
        "the manager on "
            + oldLeader
            + " dispatched "
            + (after - before)
            + " steps after it resumed");
    context.log(
        "  no steps dispatched in the " + OBSERVATION_TIME.toSeconds() + " s after resuming");
  }
}
