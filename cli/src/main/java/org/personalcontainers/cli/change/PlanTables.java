package org.personalcontainers.cli.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.value.NodeName;

/** Formats a plan as tables. */
public final class PlanTables {
  private PlanTables() {}

  public static List<TextTable> tables(PlanResponse plan) {
    List<TextTable> tables = new ArrayList<>();
    tables.add(plan.steps().isEmpty() ? emptyPlan(plan) : steps(plan.steps()));
    tables.add(waiting(plan.waiting()));
    return tables;
  }

  private static TextTable emptyPlan(PlanResponse plan) {
    String status = plan.waiting().isEmpty() ? "No changes needed" : "No steps can run right now";
    return TextTable.ofRow(
        status + ": cluster " + plan.cluster() + ", revision " + plan.revision());
  }

  private static TextTable steps(List<PlanResponse.Step> steps) {
    var rows = TextTable.builder("PASS", "NODE", "STEP");
    for (PlanResponse.Step step : steps) {
      rows.add(
          String.valueOf(step.pass()), node(step.node()), step.text() + impactNote(step.impact()));
    }
    return rows.build();
  }

  private static String node(Optional<NodeName> node) {
    return node.map(NodeName::value).orElse("cluster");
  }

  private static String impactNote(Impact impact) {
    return switch (impact) {
      case SAFE -> "";
      case DISRUPTIVE, DEFERRABLE -> "  (disruptive)";
      case DESTRUCTIVE -> "  (CAN DESTROY DATA)";
    };
  }

  /** Lists the pending work that cannot run yet, and the reasons. */
  public static TextTable waiting(List<PlanResponse.Wait> waiting) {
    var rows = TextTable.builder();
    if (!waiting.isEmpty()) {
      rows.add("WAITING FOR", "DETAILS");
    }
    waiting.forEach(wait -> rows.add(label(wait.kind()), wait.text()));
    return rows.build();
  }

  private static String label(PlanResponse.Kind kind) {
    return switch (kind) {
      case NODE -> "node";
      case OPERATION -> "operation";
      case DEPENDENCY -> "step";
      case SAFETY -> "safety";
      case APPROVAL, OPTIONAL_APPROVAL -> "approval";
      case MANUAL_ACTION -> "operator";

      case UNMANAGED -> "nothing";
    };
  }
}
