package org.personalcontainers.cli.output;

import java.time.Duration;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.HealthReport;

/** Formats health findings. */
public final class FindingLines {
  private FindingLines() {}

  /** Returns one line for each finding, followed by its indented remedy. */
  public static TextTable table(HealthReport report) {
    var rows = TextTable.builder();
    for (Finding finding : report.findings()) {
      rows.add(
          "%s: %s: %s (%s, for %s%s)"
              .formatted(
                  StateLabels.inWords(finding.severity().name()),
                  finding.code(),
                  finding.message(),
                  finding.subject(),
                  duration(Duration.between(finding.since(), report.time())),
                  finding.confirmed() ? "" : ", unconfirmed"));
      finding.remedy().lines().forEach(line -> rows.add("  " + line));
    }
    return rows.build();
  }

  /** Omits the seconds after the first minute. */
  private static String duration(Duration age) {
    return HumanDurations.format(
        Duration.ofSeconds(
            age.toMinutes() > 0 ? age.toMinutes() * 60 : Math.max(1, age.toSeconds())));
  }
}
