package org.personalcontainers.lab.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.lab.sim.Scenario.ScheduledEvent;
import org.personalcontainers.lab.sim.Simulation.Outcome;
import org.personalcontainers.lab.sim.Simulation.Result;
import org.personalcontainers.manager.control.planner.Planner;

/** Simulated Gluster processes connect only if they use the same mode and trust each other. */
final class StorageTlsSimulationTest {
  private static final long SWITCH_TIME = 40_000;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void switchesAfterOneApprovalDespiteCrashAtAnyPoint(boolean enabled) {
    ClusterSpec spec =
        new SpecEdit.StorageTlsSet(!enabled).applyTo(BootstrapCrashTest.Layout.THREE_NODES.spec());
    ScheduledEvent edit =
        at(SWITCH_TIME, new ScenarioEvent.Edited(new SpecEdit.StorageTlsSet(enabled)));
    int bootstrapPoints = run(spec, List.of(), RunHistory.Tracing.ON).points().size();
    Result undisturbed = run(spec, List.of(edit), RunHistory.Tracing.ON);
    assertEquals(new Outcome.Converged(), undisturbed.outcome());
    assertEquals(new Simulation.Interventions(1, 0), undisturbed.interventions());

    var points = undisturbed.points().subList(bootstrapPoints, undisturbed.points().size());
    assertTrue(points.size() > 20, "too few crash points: " + points);
    var victim = enabled ? CrashInjector.Victim.ALL_NODES : CrashInjector.Victim.NODE;
    for (var point : points) {
      ScheduledEvent crash = at(0, new ScenarioEvent.Killed(point.point(), victim));
      Result result = run(spec, List.of(crash, edit), RunHistory.Tracing.OFF);
      assertEquals(new Outcome.Converged(), result.outcome(), victim + " at " + point);
    }
  }

  @Test
  void convergesWithTlsUnderRandomFaults() {
    for (long seed = 1; seed <= Long.getLong("sim.tlsSeeds", 15); seed++) {
      Scenario random = Simulation.scenario(seed);
      ClusterSpec spec = new SpecEdit.StorageTlsSet(true).applyTo(random.spec());
      Outcome outcome =
          Simulation.run(
                  seed,
                  new Scenario(spec, random.events(), random.faultsEnd()),
                  new Planner()::plan,
                  RunHistory.Tracing.OFF)
              .outcome();
      assertFalse(outcome instanceof Outcome.Failed, "seed " + seed + ": " + outcome);
    }
  }

  private static ScheduledEvent at(long time, ScenarioEvent event) {
    return new ScheduledEvent(time, Scenario.Trigger.IMMEDIATE, event);
  }

  private static Result run(
      ClusterSpec spec, List<ScheduledEvent> events, RunHistory.Tracing tracing) {
    return Simulation.run(
        1, new Scenario(spec, events, SWITCH_TIME + 1_000), new Planner()::plan, tracing);
  }
}
