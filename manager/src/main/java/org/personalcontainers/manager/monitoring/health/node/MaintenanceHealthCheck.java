package org.personalcontainers.manager.monitoring.health.node;

import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.MaintenanceRecord;

/** Reports pending updates and reboots, and replicas that share one node. */
public final class MaintenanceHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (input.cluster().maintenance().isPresent()) {
      return;
    }
    MaintenanceRecord found = MaintenanceRecord.DOCUMENT.read(input.documents());
    found
        .missed()
        .ifPresent(window ->
            findings.warning(
                FindingCode.MAINTENANCE_WINDOW_MISSED,
                EventSubject.CLUSTER,
                "No updates were installed in the maintenance window of %s, because %s."
                    .formatted(window.start(), window.reason()),
                "Fix the cause before the next window. To install the updates now, run: pcctl cluster upgrade --os"));
    nodes(found, it -> it.packages() > 0)
        .ifPresent(nodes ->
            findings.info(
                FindingCode.UPDATES_AVAILABLE,
                EventSubject.CLUSTER,
                "Package updates are available for " + nodes + ".",
                "To install them on one node at a time, run: pcctl cluster upgrade --os"));
    nodes(found, PendingUpdates::rebootRequired)
        .ifPresent(nodes ->
            findings.info(
                FindingCode.REBOOT_REQUIRED,
                EventSubject.CLUSTER,
                "Installed updates need a reboot of " + nodes + ".",
                "Run: pcctl node reboot NODE"));
    for (String service : found.concentrated()) {
      findings.info(
          FindingCode.REPLICAS_ON_ONE_NODE,
          EventSubject.Kind.SERVICE.named(service),
          "All replicas of service %s are on one node, and would fail together.".formatted(service),
          "Check that every node can get its image, then run: pcctl cluster rebalance");
    }
  }

  private static Optional<String> nodes(
      MaintenanceRecord found, Predicate<PendingUpdates> matches) {
    return found.updates().entrySet().stream()
        .filter(it -> matches.test(it.getValue()))
        .map(it -> it.getKey().value())
        .reduce((list, next) -> list + ", " + next);
  }
}
