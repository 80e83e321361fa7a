package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.node.Observation;

class RevokedManagerHealthCheckTest {
  @Test
  void reportsRevocationInsteadOfLostQuorum() {
    HealthInputs inputs =
        HealthInputs.healthy()
            .withoutLeader()
            .unreachable(HealthInputs.PI2)
            .unreachable(HealthInputs.PI3);
    assertWording(inputs.findings().getFirst().remedy());

    inputs
        .cluster()
        .observe(
            HealthInputs.PI2,
            new Observation.Unreachable(
                "denied",
                Duration.ZERO,
                Optional.of(new Observation.IdentityProblem.ManagerRevoked())));

    assertEquals("MANAGER_REVOKED cluster", inputs.summary().getFirst());
    assertFalse(inputs.summary().contains("QUORUM_LOST cluster"));
  }
}
