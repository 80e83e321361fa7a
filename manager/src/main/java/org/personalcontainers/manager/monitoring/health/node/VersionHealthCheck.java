package org.personalcontainers.manager.monitoring.health.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports agents and managers of different versions. */
public final class VersionHealthCheck implements HealthCheck {
  /** Mixed versions are normal during an upgrade, and only advice until then. */
  private static final Duration MAX_UPGRADE_TIME = Duration.ofDays(1);

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    SortedMap<String, List<String>> daemons = new TreeMap<>();
    input
        .nodes()
        .forEach((node, report) -> {
          daemons
              .computeIfAbsent(report.health().version(), _ -> new ArrayList<>())
              .add(node + " agent");
          report
              .health()
              .manager()
              .ifPresent(manager ->
                  daemons
                      .computeIfAbsent(manager.version(), _ -> new ArrayList<>())
                      .add(node + " manager"));
        });
    if (daemons.size() < 2) {
      return;
    }
    boolean overdue =
        input.open().stream()
            .anyMatch(open ->
                open.code() == FindingCode.MIXED_VERSIONS
                    && input.now().isAfter(open.since().plus(MAX_UPGRADE_TIME)));
    String versions =
        daemons.entrySet().stream()
            .map(version -> version.getKey() + " (" + String.join(", ", version.getValue()) + ")")
            .collect(Collectors.joining("; "));
    findings.add(
        FindingCode.MIXED_VERSIONS,
        overdue ? Severity.WARNING : Severity.INFO,
        EventSubject.CLUSTER,
        "The nodes run different versions of Personal Containers: " + versions + ".",
        "Run: pcctl cluster upgrade");
  }
}
