package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.lab.sim.CrashInjector.ReachedPoint;
import org.personalcontainers.lab.sim.CrashInjector.Victim;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Scenario.Trigger;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.planner.Planner;

/** Deletes a volume, with a crash at each point of the deletion. */
final class VolumeDeletionTest {
  private static final long DELETE_AT = 120_000;
  private static final ScheduledEvent DELETE =
      new ScheduledEvent(
          DELETE_AT,
          Trigger.IMMEDIATE,
          new ScenarioEvent.Edited(new SpecEdit.VolumeDeleted(new VolumeName("media"))));

  private static ClusterSpec spec(int nodes) {
    StringBuilder text = new StringBuilder("cluster: home\nnodes:\n");
    for (int number = 1; number <= nodes; number++) {
      text.append("  pi%d: {address: 192.168.1.1%d}\n".formatted(number, number));
    }
    text.append("storage: {volumes: {docker: {}, media: {mount: /srv/media}}}\n");
    return ((ClusterSpecResult.Valid) ClusterYaml.parse("cluster.yml", text.toString())).spec();
  }

  private static Result run(int nodes, RunHistory.Tracing tracing, ScheduledEvent... events) {
    return Simulation.run(
        1, new Scenario(spec(nodes), List.of(events), DELETE_AT + 1), new Planner()::plan, tracing);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void deletesVolumeAfterOneApprovalAndAnyCrash(int nodes) {
    Result undisturbed = run(nodes, RunHistory.Tracing.ON, DELETE);
    assertEquals(new Outcome.Converged(), undisturbed.outcome());
    assertEquals(1, undisturbed.interventions().approvals());
    List<ReachedPoint> points =
        undisturbed.points().stream()
            .dropWhile(point -> !point.description().contains("unmount"))
            .toList();
    assertTrue(points.size() > 10 * nodes, "too few crash points: " + points);
    for (ReachedPoint point : points) {
      Victim victim = point.point().number() % 3 == 0 ? Victim.ALL_NODES : Victim.NODE;
      ScheduledEvent crash =
          new ScheduledEvent(0, Trigger.IMMEDIATE, new ScenarioEvent.Killed(point.point(), victim));
      Result result = run(nodes, RunHistory.Tracing.OFF, DELETE, crash);
      assertEquals(new Outcome.Converged(), result.outcome(), victim + " at " + point);
      assertEquals(1, result.interventions().approvals(), victim + " at " + point);
    }
  }
}
