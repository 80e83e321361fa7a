package org.personalcontainers.manager.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RevokedManagerHealthCheckTest {
  @Test
  void reportsRevocationInsteadOfLostQuorum() {
    HealthInputs inputs =
        HealthInputs.healthy()
            .withoutLeader()
            .unreachable(HealthInputs.PI2)
            .unreachable(HealthInputs.PI3);
    assertTrue(inputs.findings().getFirst().remedy().endsWith("pcctl cluster recover"));

    inputs.unreachable(HealthInputs.PI2, "the agent returned status 403: permission denied");

    assertEquals("MANAGER_REVOKED cluster", inputs.summary().getFirst());
    assertFalse(inputs.summary().contains("QUORUM_LOST cluster"));
  }
}
