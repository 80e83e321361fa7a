package org.personalcontainers.cli.output;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.HealthReport;

/** Formats health findings. */
public final class FindingLines {
  private FindingLines() {}

  /** Returns one line for each finding, followed by its indented remedy. */
  public static TextTable table(HealthReport report) {
    List<List<String>> rows = new ArrayList<>();
    for (Finding finding : report.findings()) {
      rows.add(
          List.of(
              "%s: %s: %s (%s, for %s%s)"
                  .formatted(
                      StateLabels.inWords(finding.severity().name()),
                      finding.code(),
                      finding.message(),
                      finding.subject(),
                      duration(Duration.between(finding.since(), report.time())),
                      finding.confirmed() ? "" : ", unconfirmed")));
      finding.remedy().lines().forEach(line -> rows.add(List.of("  " + line)));
    }
    return new TextTable(rows);
  }

  /** Omits the seconds after the first minute. */
  private static String duration(Duration age) {
    return HumanDurations.format(
        Duration.ofSeconds(
            age.toMinutes() > 0 ? age.toMinutes() * 60 : Math.max(1, age.toSeconds())));
  }
}
