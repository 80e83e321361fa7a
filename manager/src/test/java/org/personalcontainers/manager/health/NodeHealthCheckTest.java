package org.personalcontainers.manager.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;

class NodeHealthCheckTest {
  @Test
  void reportsNothingForHealthyCluster() {
    assertEquals(List.of(), HealthInputs.healthy().summary());
  }

  @Test
  void doesNotReportSlowAgentAsUnreachable() {
    HealthInputs inputs = HealthInputs.healthy();
    inputs
        .cluster()
        .observe(HealthInputs.PI2, new Observation.Unreachable("timed out", Duration.ZERO));
    assertEquals(List.of("NODE_NOT_READY node/pi2"), inputs.summary());
  }

  @Test
  void reportsDeadNodeAsOneFinding() {
    assertEquals(
        List.of("NODE_UNREACHABLE node/pi2"),
        HealthInputs.healthy().unreachable(HealthInputs.PI2).summary());
  }
}
