package org.personalcontainers.cli.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.DeploymentSummary;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.compose.ServiceFieldChange;
import org.personalcontainers.core.spec.tree.YamlScalars;

/** Formats the plan of a stack change and its confirmation prompt. */
public final class StackPlanText {
  private StackPlanText() {}

  /** Returns the table of services, the changed settings of each service, and the mounts. */
  static List<TextTable> tables(DeployStackResult plan) {
    List<TextTable> tables = new ArrayList<>(List.of(StackTables.changes(plan)));
    for (DeployStackResult.Service service : plan.services()) {
      if (!service.fields().isEmpty()) {
        var lines = TextTable.builder();
        lines.add("Changes to service " + service.name() + ":");
        service.fields().forEach(change -> lines.add("  " + line(change)));
        tables.add(lines.build());
      }
    }
    tables.add(StackTables.mounts(plan));
    tables.add(storage(plan));
    plan.summary().map(StackPlanText::summary).ifPresent(tables::add);
    return tables;
  }

  public static TextTable summary(DeploymentSummary summary) {
    List<String> addresses =
        Stream.of(
                summary.urls().stream(),
                summary.ports().stream().map("port "::concat),
                summary.lanAddresses().orElse(List.of()).stream().map(it -> it + " (all ports)"))
            .flatMap(part -> part)
            .map(StackPlanText::printable)
            .toList();
    var rows = TextTable.builder();
    rows.add(
        "Reachable at:",
        addresses.isEmpty()
            ? "No address. To add one, use --domain HOST"
            : String.join(", ", addresses));
    rows.add(
        "Fails over:",
        switch (summary.failover()) {
          case YES -> "Yes";
          case TOO_FEW_NODES -> "No, that needs three managers";
          case LOCAL_DATA -> "No, it has data on only one node";
          case CONSTRAINT -> "No, a placement constraint allows only one node";
          case HARDWARE -> "No, fewer than two nodes have its device or a cable to its LAN";
          case UNKNOWN -> "Only if every node has its external data";
        });
    rows.add(
        "Backed up:",
        switch (summary.backup()) {
          case ALL -> "Yes";
          case PART -> "In part. For the mounts that are left out, see pcctl backup ls";
          case NONE -> "No. For the reason, see pcctl backup ls";
          case OFF -> "No, backups are not set up or are paused. See pcctl backup init --help";
          case NO_DATA -> "It has no data";
        });
    return rows.build();
  }

  private static TextTable storage(DeployStackResult plan) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("SERVICE", "PATH", "STORAGE", "SOURCE", "SURVIVES NODE LOSS"));
    for (MountStorage mount : plan.storage()) {
      rows.add(
          List.of(
              mount.service().value(),
              printable(mount.target()),
              (mount.kind() == MountStorage.Kind.NAS
                      ? "NAS share"
                      : StateLabels.ofConstant(mount.kind().name()))
                  + mount.node().map(node -> " on " + node).orElse(""),
              mount.source().isEmpty() ? "-" : printable(mount.source()),
              mount.survivesNodeLoss().map(survives -> survives ? "Yes" : "No").orElse("-")));
    }
    return new TextTable(rows.size() == 1 ? List.of() : rows);
  }

  private static String line(ServiceFieldChange change) {
    String field = printable(change.field()) + ": ";
    return switch (change.kind()) {
      case ADD -> "+ " + field + value(change.after());
      case CHANGE -> "~ " + field + value(change.before()) + " -> " + value(change.after());
      case REMOVE -> "- " + field + value(change.before());
    };
  }

  private static String value(Optional<String> value) {
    return value.map(StackPlanText::printable).orElse("***");
  }

  private static String printable(String text) {
    boolean plain = !text.isBlank() && text.chars().noneMatch(Character::isISOControl);
    return plain ? text : YamlScalars.format(text);
  }

  /** Returns the start of the question to ask, or empty if the change removes nothing. */
  static Optional<String> removalQuestion(DeployStackResult plan) {
    List<String> removed = new ArrayList<>();
    plan.services().stream()
        .filter(service -> service.kind() == DeployStackResult.Kind.REMOVE)
        .forEach(service -> removed.add(service.name().value()));
    long settings =
        plan.services().stream()
            .flatMap(service -> service.fields().stream())
            .filter(change -> change.kind() == ServiceFieldChange.Kind.REMOVE)
            .count();
    if (settings > 0) {
      removed.add(settings + (settings == 1 ? " setting" : " settings"));
    }
    if (plan.resetsApp().orElse(false)) {
      return Optional.of("Reset the omitted options of app " + plan.stack());
    }
    return removed.isEmpty()
        ? Optional.empty()
        : Optional.of("Remove " + String.join(", ", removed) + " from stack " + plan.stack());
  }
}
