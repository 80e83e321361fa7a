package org.personalcontainers.lab.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Formats benchmark results as tables with the median, minimum and maximum, and with ratios to the
 * first row.
 */
final class ResultTables {
  private ResultTables() {}

  static String table(String title, List<Timings> all) {
    StringBuilder text =
        new StringBuilder(row(title, "median", "min", "max", "ratio", "min", "max"));
    all.forEach(timings -> text.append(row(timings, all.getFirst())));
    return text.toString();
  }

  private static String row(Timings timings, Timings first) {
    boolean comparable = timings.rounds().size() == first.rounds().size();
    Optional<Timings> ratios = comparable ? Optional.of(timings.ratiosTo(first)) : Optional.empty();
    return row(
        timings.name(),
        oneDecimal(timings.median()),
        oneDecimal(timings.min()),
        oneDecimal(timings.max()),
        ratios.map(all -> twoDecimals(all.median())).orElse("-"),
        ratios.map(all -> twoDecimals(all.min())).orElse("-"),
        ratios.map(all -> twoDecimals(all.max())).orElse("-"));
  }

  /** Lists the steps in start order, with each step's start time and its total duration per run. */
  static String steps(String title, List<BootstrapRun> runs) {
    SortedMap<String, List<StepTotal>> byName = new TreeMap<>();
    runs.forEach(run ->
        StepTotal.of(run)
            .forEach(
                (name, total) -> byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(total)));
    StringBuilder text = new StringBuilder(row(title, "start", "median", "min", "max"));
    byName.entrySet().stream()
        .sorted(Comparator.comparingDouble(step -> startTimes(step.getValue()).median()))
        .forEach(step -> text.append(row(step.getKey(), step.getValue())));
    return text.toString();
  }

  /** All spans with the same name in one run. */
  private record StepTotal(double start, double milliseconds, int spans) {
    static SortedMap<String, StepTotal> of(BootstrapRun run) {
      SortedMap<String, StepTotal> all = new TreeMap<>();
      run.steps()
          .forEach(span ->
              all.merge(
                  span.name(),
                  new StepTotal(span.start(), span.milliseconds(), 1),
                  StepTotal::plus));
      return all;
    }

    private StepTotal plus(StepTotal other) {
      return new StepTotal(
          Math.min(start, other.start), milliseconds + other.milliseconds, spans + other.spans);
    }
  }

  private static Timings startTimes(List<StepTotal> totals) {
    return new Timings("start", totals.stream().map(StepTotal::start).toList());
  }

  private static String row(String name, List<StepTotal> totals) {
    Timings durations = new Timings(name, totals.stream().map(StepTotal::milliseconds).toList());
    int times = totals.stream().mapToInt(StepTotal::spans).max().orElse(0);
    return row(
        times > 1 ? name + " (up to " + times + " times)" : name,
        oneDecimal(startTimes(totals).median()),
        oneDecimal(durations.median()),
        oneDecimal(durations.min()),
        oneDecimal(durations.max()));
  }

  private static String row(String name, String... cells) {
    StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "%-90s", name));
    for (String cell : cells) {
      row.append(String.format(Locale.ROOT, "%10s", cell));
    }
    return row.append('\n').toString();
  }

  private static String oneDecimal(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private static String twoDecimals(double value) {
    return String.format(Locale.ROOT, "%.2f", value);
  }
}
