package org.personalcontainers.lab.drill.harness;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * One run of {@code pcctl cluster status}.
 *
 * @param report empty if the command printed no status
 */
public record HealthProbe(CommandResult result, double seconds, Optional<HealthReport> report) {
  /** The part of the status that the drills read. */
  public record Output(HealthReport health) {}

  public static HealthProbe run(RealNode node) {
    long startNanos = System.nanoTime();
    CommandResult result =
        node.runWithin(Duration.ofMinutes(2), "pcctl", "cluster", "status", "--output", "json");
    return new HealthProbe(
        result,
        DrillContext.secondsSince(startNanos),
        Optional.of(result.out())
            .filter(json -> !json.isBlank())
            .map(json -> json.getBytes(StandardCharsets.UTF_8))
            .map(json -> JsonCodec.stored(Output.class).read(json).health()));
  }

  /** Returns the findings that are not advice. */
  public List<Finding> problems() {
    return report.stream()
        .flatMap(health -> health.findings().stream())
        .filter(finding -> finding.severity() != Severity.INFO)
        .toList();
  }

  /** Returns the problems that have lasted long enough for an alert. */
  public List<Finding> confirmedProblems() {
    return problems().stream().filter(Finding::confirmed).toList();
  }

  public boolean isHealthy() {
    return result.ok() && report.isPresent() && problems().isEmpty();
  }

  /** Returns the codes and subjects of the problems, or the error of the command. */
  public String summary() {
    if (report.isEmpty()) {
      return "no status: " + result.errorSummary();
    }
    return report.get().health()
        + " "
        + problems().stream()
            .map(finding ->
                finding.code()
                    + " "
                    + finding.subject()
                    + (finding.confirmed() ? "" : " (unconfirmed)"))
            .toList();
  }
}
