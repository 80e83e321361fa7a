package org.personalcontainers.cli.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.value.NodeName;

/** Formats diagnostic results. Results that differ only in their node become one entry. */
record Checklist(List<DiagnosticResult> results) {
  /** A result and the nodes that have it. */
  private record Entry(DiagnosticResult result, List<String> nodes) {
    String describe() {
      String where = nodes.isEmpty() ? "" : " on " + String.join(", ", nodes);
      return result.check()
          + where
          + ": "
          + result.message()
          + result.remedy().map(remedy -> "\n" + remedy.indent(2).stripTrailing()).orElse("");
    }
  }

  private List<Entry> entries() {
    List<String> checks = results.stream().map(DiagnosticResult::check).distinct().toList();
    Map<DiagnosticResult, List<String>> groups = new LinkedHashMap<>();
    for (DiagnosticResult result : results) {
      List<String> nodes =
          groups.computeIfAbsent(
              new DiagnosticResult(
                  result.check(),
                  Optional.empty(),
                  result.outcome(),
                  result.message(),
                  result.remedy()),
              _ -> new ArrayList<>());
      result
          .node()
          .map(NodeName::value)
          .filter(node -> !nodes.contains(node))
          .ifPresent(nodes::add);
    }
    return groups.entrySet().stream()
        .map(group -> new Entry(group.getKey(), group.getValue()))
        .sorted(Comparator.comparingInt(entry -> checks.indexOf(entry.result().check())))
        .toList();
  }

  boolean hasFailure() {
    return results.stream().anyMatch(result -> result.outcome() == DiagnosticResult.Outcome.FAILED);
  }

  /**
   * Returns the check, the nodes and the message of each entry, with the remedy on further lines.
   */
  List<String> describe(DiagnosticResult.Outcome outcome) {
    return entries().stream()
        .filter(entry -> entry.result().outcome() == outcome)
        .map(entry -> sanitize(entry.describe()))
        .toList();
  }

  /** Returns a table of the checks without a problem, then the problems and a summary. */
  String text() {
    long nodes = results.stream().flatMap(result -> result.node().stream()).distinct().count();
    List<List<String>> rows = new ArrayList<>();
    for (Entry entry : entries()) {
      DiagnosticResult result = entry.result();
      boolean passed = result.outcome() == DiagnosticResult.Outcome.PASSED;
      if (passed || result.outcome() == DiagnosticResult.Outcome.SKIPPED) {
        String where =
            nodes > 1 && entry.nodes().size() == nodes ? "all" : String.join(",", entry.nodes());
        rows.add(
            List.of(
                passed ? "ok" : "skipped",
                result.check(),
                where.isEmpty() ? "-" : where,
                result.message()));
      }
    }
    long passed = rows.stream().filter(row -> row.getFirst().equals("ok")).count();
    rows.addFirst(List.of("RESULT", "CHECK", "NODES", "DETAILS"));
    List<String> warnings = describe(DiagnosticResult.Outcome.WARNING);
    List<String> failures = describe(DiagnosticResult.Outcome.FAILED);
    List<String> lines = new ArrayList<>(new TextTable(rows).lines());
    lines.add("");
    warnings.forEach(warning -> lines.add("warning: " + warning));
    failures.forEach(failure -> lines.add("failed: " + failure));
    if (!lines.getLast().isEmpty()) {
      lines.add("");
    }
    lines.add(
        "Checks:   %d ok, %d %s, %d failed"
            .formatted(
                passed,
                warnings.size(),
                warnings.size() == 1 ? "warning" : "warnings",
                failures.size()));
    return sanitize(String.join("\n", lines)) + "\n";
  }

  /** Messages contain text from the nodes, such as the names of programs. */
  private static String sanitize(String text) {
    return text.lines().map(TerminalSanitizer::sanitize).collect(Collectors.joining("\n"));
  }
}
