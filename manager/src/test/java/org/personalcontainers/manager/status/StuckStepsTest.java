package org.personalcontainers.manager.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterStatus;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.Subnet;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.preview.PlanView;

class StuckStepsTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeStep INIT =
      new SwarmStep.InitSwarm(PI1, new IpAddress("192.168.1.11"), Subnet.parse("10.0.0.0/8"));
  private static final NodeStep ABANDON = new SwarmStep.AbandonJoin(PI1);
  private static final NodeStep OTHER = new HostStep.ConfigureGlusterd(PI1);

  private final StuckSteps stuck =
      new StuckSteps(Map.of(), Map.of(INIT, new StepResult.Retry("still starting")));

  private static ClusterStatus.Activity running(NodeStep step) {
    return new ClusterStatus.Activity(step.description(), 0);
  }

  @Test
  void hidesAbandonStepOfDelayedInit() {
    List<PlanResponse.Step> next =
        Stream.of(INIT, ABANDON, OTHER).map(step -> PlanView.step(1, step)).toList();
    assertEquals(List.of(PlanView.step(1, OTHER)), stuck.without(next));
  }

  @Test
  void nodeShowsOtherStepsAndRetryReason() {
    ApiFixture fixture = ApiFixture.of("nothing-to-do");
    ClusterStatus.Node node =
        new NodeView(fixture.cluster().lastPass().orElseThrow().input())
            .all()
            .getFirst()
            .with("its disk is full", List.of(running(INIT), running(ABANDON), running(OTHER)));
    String note = "its disk is full; retrying: " + INIT.action() + ": still starting";
    assertEquals(
        List.of(node.with(note, List.of(running(OTHER)))), stuck.withoutStuckJobs(List.of(node)));
  }
}
