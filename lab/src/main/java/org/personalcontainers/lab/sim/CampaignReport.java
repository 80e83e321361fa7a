package org.personalcontainers.lab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.personalcontainers.lab.sim.oracle.Tolerance;

/** Formats the results of a campaign. */
final class CampaignReport {
  /** With fewer seeds, a rare kind of fault can be missing by chance. */
  static final long MIN_SEEDS_FOR_COVERAGE = 1_000;

  private static final double BUDGET_PER_MINUTE = 10_000;

  private CampaignReport() {}

  static List<String> of(Campaign.Summary summary, double seconds) {
    List<String> lines = new ArrayList<>(summary.coverage().table());
    lines.add("");
    summary.tolerances().forEach((tolerance, runs) -> lines.add(line(tolerance, runs)));
    lines.add(
        String.format(
            Locale.ROOT,
            "%d seeds in %.1f s, %.0f per minute (budget: %.0f); %d passes; %d converged",
            summary.seeds(),
            seconds,
            summary.seeds() / seconds * 60,
            BUDGET_PER_MINUTE,
            summary.passes(),
            summary.converged()));
    List<FaultKind> missing = summary.coverage().missing();
    if (!missing.isEmpty()) {
      lines.add(
          "never injected during an effect: "
              + missing.stream().map(FaultKind::name).collect(Collectors.joining(", ")));
    }
    summary
        .failures()
        .forEach(
            f -> lines.add("seed " + f.seed() + " violates " + f.invariant() + ": " + f.detail()));
    return lines;
  }

  private static String line(Tolerance tolerance, Campaign.ToleranceStats runs) {
    return runs.runs()
        + " x "
        + tolerance
        + ": "
        + tolerance.description()
        + "; first seed "
        + runs.firstSeed();
  }
}
