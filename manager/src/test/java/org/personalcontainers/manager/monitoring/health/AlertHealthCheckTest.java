package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.monitoring.health.check.AlertFailure;
import org.personalcontainers.manager.store.DocumentWrite;

class AlertHealthCheckTest {
  private static HealthInputs withHeartbeat(String url) {
    HealthInputs inputs = HealthInputs.healthy();
    AlertsSpec alerts =
        new AlertsSpec(
            AlertsSpec.DEFAULT_GRACE,
            AlertsSpec.MinimumSeverity.WARNING,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(new AlertUrl(url)));
    inputs
        .cluster()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(
                state.withSpec(state.spec().toBuilder().alerts(Optional.of(alerts)).build()),
                List.of()));
    return inputs;
  }

  @Test
  void reportsStoredFailure() {
    HealthInputs inputs = withHeartbeat("https://example.org/abc");
    assertEquals(List.of(), inputs.summary());
    inputs
        .cluster()
        .write(
            List.of(
                new DocumentWrite.Put(
                    AlertFailure.name(AlertsSpec.Channel.HEARTBEAT),
                    DocumentWrite.ABSENT,
                    new AlertFailure("Connection refused").content())));
    assertEquals(List.of("ALERT_DELIVERY_FAILED alert/heartbeat"), inputs.summary());
  }

  @Test
  void reportsMissingSecret() {
    assertWording(withHeartbeat("secret:ping").findings().getFirst().message());
  }
}
