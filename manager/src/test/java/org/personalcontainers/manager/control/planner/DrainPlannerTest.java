package org.personalcontainers.manager.control.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.planner.SwarmNodePlanner.DrainPlanner;
import org.personalcontainers.manager.control.state.BlockVolumeFixture;
import org.personalcontainers.manager.control.state.FakeClusterAccess;

class DrainPlannerTest {
  private final PlanningInput input =
      FakeClusterAccess.of(Path.of("src/test/resources/plans/stack-runs"))
          .lastPass()
          .orElseThrow()
          .input();
  private final SwarmNode member = input.member(new NodeName("pi3")).orElseThrow();
  private final SortedSet<SwarmNodeId> here = new TreeSet<>(List.of(member.id()));

  private record Outcome(Availability availability, int steps, int waits) {}

  private ServiceStatus.Builder service(
      SortedSet<SwarmNodeId> assigned, boolean replaceable, String... constraints) {
    return ServiceStatus.builder("web")
        .placement(
            Optional.of(
                new ServiceStatus.Placement(here, assigned, replaceable, List.of(constraints))));
  }

  /** The stack has two such services. */
  private Outcome plan(Availability current, ServiceStatus.Builder service) {
    PlanningInput.SwarmView view = input.swarm().orElseThrow();
    SwarmNode node = member.withAvailability(current);
    StackStatus stack =
        new StackStatus(
            new TreeMap<>(
                Map.of(
                    new ServiceName("a"), service.build(), new ServiceName("b"), service.build())));
    SwarmStatus swarm = view.cluster().withNode(node).withStack(input.stacks().firstKey(), stack);
    PlanBuilder builder = new PlanBuilder(input);
    Availability next =
        new DrainPlanner(input, new PlanningInput.SwarmView(view.via(), swarm), node, builder)
            .plan();
    return new Outcome(next, builder.build().steps().size(), builder.build().waiting().size());
  }

  @Test
  void pausesThenReplacesOneServiceAndWaitsForIt() {
    assertEquals(
        new Outcome(Availability.PAUSE, 0, 0), plan(Availability.ACTIVE, service(here, true)));
    assertEquals(
        new Outcome(Availability.PAUSE, 1, 0), plan(Availability.PAUSE, service(here, true)));
    assertEquals(
        new Outcome(Availability.PAUSE, 0, 1),
        plan(Availability.PAUSE, service(here, true).rollout(ServiceStatus.Rollout.UPDATING)));
  }

  @Test
  void waitsForPullsButNotForFailedOnes() {
    assertEquals(Availability.PAUSE, planWithImages(StandbyStatus.ImageState.NOT_PULLED));
    assertEquals(Availability.PAUSE, planWithImages(StandbyStatus.ImageState.PULLING));
    assertEquals(Availability.DRAIN, planWithImages(StandbyStatus.ImageState.FAILED));
    assertEquals(Availability.DRAIN, planWithImages(StandbyStatus.ImageState.PRESENT));
  }

  private Availability planWithImages(StandbyStatus.ImageState state) {
    BlockVolumeFixture fixture = new BlockVolumeFixture();
    fixture.changeServices(service ->
        service
            .scheduling(new ServiceStatus.Scheduling(List.of(), 0, true))
            .placement(Optional.of(new ServiceStatus.Placement(here, here, false, List.of()))));
    fixture.reportStandby(new NodeName("pi1"), state, 2000, 0);
    PlanningInput pulling = fixture.input();
    return new DrainPlanner(
            pulling,
            pulling.swarm().orElseThrow(),
            member.withAvailability(Availability.PAUSE),
            new PlanBuilder(pulling))
        .plan();
  }

  @Test
  void leavesToSwarmWhatAnUpdateCannotMove() {
    for (ServiceStatus.Builder service :
        List.of(
            service(here, false),
            service(here, true, "node.hostname == pi3"),
            service(here, true).rollout(ServiceStatus.Rollout.ROLLED_BACK))) {
      assertEquals(new Outcome(Availability.DRAIN, 0, 0), plan(Availability.PAUSE, service));
    }
  }

  @Test
  void waitsForStoppingTaskWithoutAnotherUpdate() {
    assertEquals(
        new Outcome(Availability.DRAIN, 0, 0),
        plan(Availability.PAUSE, service(new TreeSet<>(), true)));
    assertEquals(
        new Outcome(Availability.DRAIN, 0, 1),
        plan(Availability.DRAIN, service(new TreeSet<>(), true)));
  }
}
