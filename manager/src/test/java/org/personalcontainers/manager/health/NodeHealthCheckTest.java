package org.personalcontainers.manager.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeHealthCheckTest {
  @Test
  void reportsNothingForHealthyCluster() {
    assertEquals(List.of(), HealthInputs.healthy().summary());
  }

  @Test
  void reportsDeadNodeAsOneFinding() {
    assertEquals(
        List.of("NODE_UNREACHABLE node/pi2"),
        HealthInputs.healthy().unreachable(HealthInputs.PI2).summary());
  }
}
