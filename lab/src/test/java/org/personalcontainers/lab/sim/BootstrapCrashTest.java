package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.lab.sim.CrashInjector.CrashPoint;
import org.personalcontainers.lab.sim.CrashInjector.Kind;
import org.personalcontainers.lab.sim.CrashInjector.ReachedPoint;
import org.personalcontainers.lab.sim.CrashInjector.Victim;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Scenario.Trigger;
import org.personalcontainers.lab.sim.Simulation.Interventions;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.PlanFunction;

/**
 * Crashes a bootstrap at every crash point: at the start of each step, after each effect, before
 * each result is reported, after each commit and after each granted claim. Each point is tested
 * with every victim: the agent, the manager, their node and all nodes. The cluster must then
 * converge without approvals and without violating an invariant. The CLI is not a victim, because
 * it only sends the initial request.
 */
@Tag("slow")
final class BootstrapCrashTest {
  private static final long SEED = 1;

  private final PlanFunction planner = new Planner()::plan;

  /** The cluster to bootstrap. */
  enum Layout {
    THREE_NODES(3),
    TWO_NODES(2),
    ONE_NODE(1);

    private final int nodes;

    Layout(int nodes) {
      this.nodes = nodes;
    }

    ClusterSpec spec() {
      StringBuilder text = new StringBuilder("cluster: home\nnodes:\n");
      for (int number = 1; number <= nodes; number++) {
        text.append("  pi%d: {address: 192.168.1.1%d}\n".formatted(number, number));
      }
      text.append(
          """
          networks:
            proxy_traefik: {driver: overlay, subnet: 172.20.20.0/24, attachable: true}
            lan: {driver: macvlan, subnet: 192.168.1.0/24, gateway: 192.168.1.1, parent: eth0, pool: 192.168.1.208/28}
          """);
      return switch (ClusterYaml.parse("cluster.yml", text.toString())) {
        case ClusterSpecResult.Valid valid -> valid.spec();
        case ClusterSpecResult.Invalid invalid ->
            throw new AssertionError(invalid.problems().toString());
      };
    }
  }

  @ParameterizedTest
  @EnumSource
  void convergesAfterCrashAtAnyPoint(Layout layout) {
    List<ReachedPoint> points = runWithoutCrash(layout).points();
    System.out.println("bootstrap of " + layout + ", crash points:");
    points.forEach(point -> System.out.println("  " + describe(point)));
    List<String> failures = new ArrayList<>();
    int kills = 0;
    for (ReachedPoint point : points) {
      for (Victim victim : victims(point.point().kind())) {
        kills++;
        Result result = runWithCrash(layout, point.point(), victim);
        if (!convergesUnattended(result)) {
          failures.add(
              victim
                  + " at "
                  + describe(point)
                  + ": "
                  + result.outcome()
                  + ", "
                  + result.interventions());
        }
      }
    }
    System.out.println(layout + ": " + points.size() + " crash points, " + kills + " kills");
    assertTrue(points.size() > 20 * layout.nodes, "too few crash points: " + points);
    assertEquals(List.of(), failures);
  }

  private static boolean convergesUnattended(Result result) {
    return result.outcome() instanceof Outcome.Converged
        && result.interventions().equals(Interventions.NONE);
  }

  private static String describe(ReachedPoint point) {
    CrashPoint crashPoint = point.point();
    String effect = crashPoint.effect() == 0 ? "" : " effect " + crashPoint.effect();
    return "k="
        + crashPoint.number()
        + " "
        + crashPoint.kind()
        + effect
        + ": "
        + point.description();
  }

  /** There is no leader before the cluster exists. */
  private static Set<Victim> victims(Kind kind) {
    return kind == Kind.CLAIM_GRANTED
        ? EnumSet.of(Victim.NODE, Victim.ALL_NODES)
        : EnumSet.allOf(Victim.class);
  }

  private Result runWithoutCrash(Layout layout) {
    Result result = run(layout, List.of(), RunHistory.Tracing.ON);
    assertTrue(convergesUnattended(result), () -> result.outcome() + ", " + result.interventions());
    return result;
  }

  private Result runWithCrash(Layout layout, CrashPoint crashPoint, Victim victim) {
    ScheduledEvent event =
        new ScheduledEvent(0, Trigger.IMMEDIATE, new ScenarioEvent.Killed(crashPoint, victim));
    return run(layout, List.of(event), RunHistory.Tracing.OFF);
  }

  private Result run(Layout layout, List<ScheduledEvent> events, RunHistory.Tracing tracing) {
    Scenario scenario = new Scenario(layout.spec(), events, 0);
    return Simulation.run(SEED, scenario, planner, tracing);
  }
}
