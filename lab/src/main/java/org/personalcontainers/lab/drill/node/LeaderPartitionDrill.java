package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Disconnects the leader from the network. Another manager must take over quickly, and agents must
 * reject late steps from the old leader.
 */
public final class LeaderPartitionDrill implements Drill {
  private static final int PARTITIONS = 3;
  private static final double ELECTION_SECONDS = 10;

  /** The first plan follows the election after one lease. */
  private static final double TARGET_SECONDS = 13;

  /** Allows for one additional election. */
  private static final double MAX_SECONDS = 21;

  /** A manager that kept reconciling would have observed and planned within this time. */
  private static final Duration ISOLATION_TIME = Duration.ofSeconds(15);

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * The seconds from each partition until the new leader had a plan. A split vote can happen by
   * chance and adds up to eight seconds.
   */
  record FailoverTimes(List<Double> seconds) {
    FailoverTimes {
      seconds = seconds.stream().sorted().toList();
    }

    private double median() {
      return seconds.get(seconds.size() / 2);
    }

    void assertWithinTargets() {
      assertWithin(TARGET_SECONDS, "median failover completed", median());
      assertWithin(MAX_SECONDS, "slowest failover completed", seconds.getLast());
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "failover time: median %.1f s (target %.1f), slowest %.1f s (limit %.1f)",
          median(),
          TARGET_SECONDS,
          seconds.getLast(),
          MAX_SECONDS);
    }
  }

  @Override
  public String name() {
    return "leader-cut";
  }

  @Override
  public String description() {
    return "disconnect the leader "
        + PARTITIONS
        + " times; failover must take at most "
        + TARGET_SECONDS
        + " s (median) and "
        + MAX_SECONDS
        + " s (slowest), and stale steps must be rejected";
  }

  @Override
  public void run(DrillContext context) {
    List<Double> seconds = new ArrayList<>();
    for (int round = 1; round <= PARTITIONS; round++) {
      context.log("partition " + round + " of " + PARTITIONS);
      seconds.add(partitionOnce(context));
    }
    FailoverTimes times = new FailoverTimes(seconds);
    context.log(times.toString());
    times.assertWithinTargets();
  }

  /**
   * Partitions the leader once and waits until the cluster is healthy again.
   *
   * @return the seconds until the new leader had a plan
   */
  private static double partitionOnce(DrillContext context) {
    ManagerProbe managers = new ManagerProbe(context);
    RealNode oldLeader = managers.leader();
    List<RealNode> others = managers.others(oldLeader);
    RealNode other = others.getFirst();
    Fence oldFence = ManagerProbe.fence(other);
    CounterWriter specWriter = CounterWriter.ofSpec(other);
    specWriter.awaitWrites();
    long startNanos = System.nanoTime();
    context.lab().disconnect(oldLeader.name());
    double electedAfter = awaitElection(context, others, oldLeader.name(), startNanos);
    double plannedAfter = awaitFirstPlan(context, others, oldLeader.name(), startNanos);
    context.await(
        TIMEOUT,
        "the old leader to step down",
        () -> ManagerProbe.metric(oldLeader, "is_leader") == 0);
    assertNoDispatch(context, oldLeader);
    specWriter.awaitWrites();
    context.lab().reconnect(oldLeader.name());
    assertStaleStepRejected(context, oldLeader, other, oldFence);
    specWriter.stop();
    context.log("  " + specWriter.assertNoneLost());
    context.awaitHealthy(startNanos, "leader disconnected and reconnected");
    assertWithin(ELECTION_SECONDS, "new leader elected", electedAfter);
    return plannedAfter;
  }

  private static void assertWithin(double limit, String description, double seconds) {
    if (seconds > limit) {
      throw new LabException(
          String.format(
              Locale.ROOT,
              "%s after %.2f s, but the limit is %.1f s",
              description,
              seconds,
              limit));
    }
  }

  /** The old leader can still reach its local agent. */
  private static void assertNoDispatch(DrillContext context, RealNode oldLeader) {
    double before = ManagerProbe.metric(oldLeader, "steps_dispatched_total");
    context.sleep(ISOLATION_TIME);
    double after = ManagerProbe.metric(oldLeader, "steps_dispatched_total");
    context.check(
        after == before,
        "the manager on "
            + oldLeader
            + " dispatched "
            + (after - before)
            + " steps after it stepped down");
    context.log(
        "  the old leader dispatched no steps during another "
            + ISOLATION_TIME.toSeconds()
            + " s of partition");
  }

  private static double awaitElection(
      DrillContext context, List<RealNode> others, NodeName oldLeader, long startNanos) {
    context.await(
        TIMEOUT,
        "a leader other than " + oldLeader,
        () -> others.stream().anyMatch(node -> ManagerProbe.metric(node, "is_leader") == 1));
    double electedAfter = DrillContext.secondsSince(startNanos);
    report(context, "  new leader elected", electedAfter, ELECTION_SECONDS);
    return electedAfter;
  }

  /** A new leader fences all agents, observes them and plans before it can dispatch steps. */
  private static double awaitFirstPlan(
      DrillContext context, List<RealNode> others, NodeName oldLeader, long startNanos) {
    context.await(
        TIMEOUT,
        "the new leader to observe the nodes",
        () -> others.stream().anyMatch(node -> hasOwnObservations(node, oldLeader)));
    double plannedAfter = DrillContext.secondsSince(startNanos);
    report(context, "  new leader has its first plan", plannedAfter, TARGET_SECONDS);
    return plannedAfter;
  }

  private static void report(
      DrillContext context, String description, double seconds, double target) {
    context.log(
        String.format(Locale.ROOT, "%s: after %.1f s (target %.1f)", description, seconds, target));
  }

  private static boolean isAnother(Optional<NodeName> leader, NodeName oldLeader) {
    return leader.filter(name -> !name.equals(oldLeader)).isPresent();
  }

  /** The leader reports its own observations; a follower reports cached ones. */
  private static boolean hasOwnObservations(RealNode node, NodeName oldLeader) {
    return ManagerProbe.status(node)
        .filter(status -> isAnother(status.leader(), oldLeader) && status.cached().isEmpty())
        .isPresent();
  }

  private static void assertStaleStepRejected(
      DrillContext context, RealNode oldLeader, RealNode agent, Fence oldFence) {
    context.await(
        TIMEOUT,
        "the network to be reconnected",
        () -> oldLeader.run("ping", "-c1", agent.address()).ok());
    HostStep staleStep = new HostStep.WriteHosts(agent.name(), new TreeMap<>());
    StepResult result = ManagerProbe.sendStep(oldLeader, agent, oldFence, staleStep);
    context.check(
        result instanceof StepResult.Stale,
        agent + " did not reject a step from the old leader as stale: " + result);
    context.log("  step with the old fence " + oldFence + ": " + result);
  }
}
