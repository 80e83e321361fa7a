package org.personalcontainers.manager.monitoring.health;

import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.manager.monitoring.health.check.AlertFailure;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports alert channels that do not work. */
final class AlertHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    Optional<AlertsSpec> alerts = input.cluster().spec().alerts();
    if (alerts.isEmpty() || findings.has(FindingCode.QUORUM_LOST)) {
      return;
    }
    for (AlertsSpec.Channel channel : alerts.get().channels()) {
      AlertFailure.find(alerts.get(), channel, input.documents())
          .ifPresent(error ->
              findings.warning(
                  FindingCode.ALERT_DELIVERY_FAILED,
                  EventSubject.Kind.ALERT.named(channel.label()),
                  "Deliveries to the %s channel have failed: %s.".formatted(channel.label(), error),
                  "Check alerts.%s in cluster.yml and its secrets, then run: pcctl alert test"
                      .formatted(channel.label())));
    }
  }
}
