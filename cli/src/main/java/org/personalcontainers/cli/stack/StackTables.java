package org.personalcontainers.cli.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.ProgressDisplay.Line;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.value.HostPath;

/** Formats stacks and their services as tables and progress lines. */
public final class StackTables {
  private StackTables() {}

  public static String label(StackList.State state) {
    return switch (state) {
      case RUNNING -> "Running";
      case COMPLETED -> "Completed";
      case SCHEDULED -> "Scheduled";
      case MODIFIED -> "Modified";
      case STARTING -> "Starting";
      case WAITING -> "Waiting";
      case FAILED -> "Failed";
      case ROLLED_BACK -> "Rolled back";
      case REMOVING -> "Stopping";
      case STOPPED -> "Stopped";
      case UNMANAGED -> "Unmanaged";
      case UNKNOWN -> "Unknown";
    };
  }

  /** Returns whether the stack was created with pcctl app deploy. */
  public static boolean isApp(StackList.Stack stack) {
    return stack.source().filter(StackList.Source::app).isPresent();
  }

  /** A stack whose services have all completed, or are all scaled to 0, has no containers. */
  public static String status(StackList stacks, StackList.Stack stack) {
    List<StackList.State> states =
        stack.services().stream().map(StackList.Service::state).distinct().toList();
    boolean isIdle =
        states.equals(List.of(StackList.State.STOPPED))
            || (states.equals(List.of(StackList.State.COMPLETED))
                && stack.state() == StackList.State.RUNNING);
    return label(isIdle ? states.getFirst() : stack.state(), stack.subject(), stacks);
  }

  /** Running tasks do not mean that a stack or service works, for example if its route fails. */
  private static String label(StackList.State state, EventSubject subject, StackList stacks) {
    boolean isDegraded =
        state == StackList.State.RUNNING
            && stacks.findings().stream()
                .anyMatch(
                    finding -> finding.severity() != Severity.INFO && finding.concerns(subject));
    return (isDegraded ? "Degraded" : label(state)) + StateLabels.age(stacks.ageSeconds());
  }

  /** Shortens a digest to the length that Docker shows. */
  public static String shortImage(String image) {
    return image.replaceFirst("(@sha256:[0-9a-f]{12})[0-9a-f]*", "$1");
  }

  static TextTable stacks(StackList stacks) {
    var rows = TextTable.builder("NAME", "STATUS", "SERVICES", "FAILS OVER", "SOURCE", "MESSAGE");
    for (StackList.Stack stack : stacks.stacks()) {
      long running =
          stack.services().stream()
              .filter(service ->
                  service.state() == StackList.State.RUNNING
                      || service.state() == StackList.State.COMPLETED
                      || service.state() == StackList.State.SCHEDULED)
              .count();
      rows.add(
          stack.name().value(),
          status(stacks, stack),
          running + "/" + stack.services().size(),
          stack.survivesNodeLoss().map(yes -> yes ? "Yes" : "No").orElse("-"),
          stack.source().map(source -> source.by() + ", " + source.file()).orElse(""),
          message(stack.note().isEmpty() ? failoverNote(stack) : stack.note(), stacks, stack));
    }
    return rows.build();
  }

  /** A small cluster is no news for each of its stacks. */
  private static String failoverNote(StackList.Stack stack) {
    return stack.failoverObstacles().stream()
        .findFirst()
        .filter(it -> it.cause() != FailoverObstacle.Cause.TOO_FEW_NODES)
        .map(it -> "no failover: " + it.message())
        .orElse("");
  }

  /** Returns the first finding of the stack or else the note, followed by its image updates. */
  public static String message(String note, StackList stacks, StackList.Stack stack) {
    String problem =
        stacks.findings().stream()
            .filter(finding -> finding.concerns(stack.subject()))
            .map(Finding::message)
            .findFirst()
            .orElse(note);
    Stream<String> updates =
        stacks.updates().stream()
            .filter(update -> update.stack().equals(stack.name()))
            .map(update ->
                update
                    .available()
                    .map(image ->
                        (update.rolledBack() ? "update rolled back: " : "update available: ")
                            + image.abbreviated())
                    .orElseGet(() -> update.error().orElse("")));
    return Stream.concat(Stream.of(problem), updates)
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(Collectors.joining("; "));
  }

  /** Omits the errors that a finding explains. */
  static TextTable services(StackList stacks) {
    var rows = TextTable.builder("SERVICE", "STATUS", "REPLICAS", "IMAGE", "MESSAGE");
    for (StackList.Stack stack : stacks.stacks()) {
      for (StackList.Service service : stack.services()) {
        rows.add(
            stack.name() + "_" + service.name(),
            label(
                service.state(),
                EventSubject.Kind.SERVICE.named(stack.name() + "_" + service.name()),
                stacks),
            service.state() == StackList.State.COMPLETED
                    || service.state() == StackList.State.SCHEDULED
                ? "-"
                : service.running() + "/" + service.desired(),
            shortImage(service.image()),
            service.state() != StackList.State.WAITING
                    && stacks.explains(stack.name(), service.name())
                ? ""
                : service.note());
      }
    }
    return rows.build();
  }

  /** Returns one progress line per service. */
  static List<Line> progressLines(StackList.Stack stack, boolean withNote) {
    List<Line> lines = new ArrayList<>();
    for (StackList.Service service : stack.services()) {
      boolean hasReplicas = service.desired() > 0 || service.running() > 0;
      String count = hasReplicas ? "  " + service.running() + "/" + service.desired() : "";
      String note = service.note().isEmpty() ? "" : "  " + service.note();
      boolean removing = stack.state() == StackList.State.REMOVING;
      String name = service.name().value();
      lines.add(
          new Line(
              name,
              name.length(),
              label(removing ? stack.state() : service.state()) + count + note));
    }
    if (withNote && !stack.note().isEmpty()) {
      lines.add(new Line(stack.note()));
    }
    return lines;
  }

  static TextTable changes(DeployStackResult change) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("SERVICE", "CHANGE"));
    for (DeployStackResult.Service service : change.services()) {
      rows.add(List.of(service.name().value(), StateLabels.ofConstant(service.kind().name())));
    }
    return new TextTable(rows.size() == 1 ? List.of() : rows);
  }

  static TextTable mounts(DeployStackResult change) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("MOUNT", "ON THE CLUSTER", "ACTION"));
    for (BindMapping mount : change.mounts()) {
      String action =
          switch (mount.action()) {
            case CONFIG -> "Deploy with the stack";
            case CREATE -> "Create directory if missing";
            case UPLOAD -> "Upload";
            case KEEP -> "Keep existing data";
          };
      rows.add(
          List.of(
              mount.source().value(),
              mount.path().map(HostPath::value).orElse("read-only config"),
              action));
    }
    return new TextTable(rows.size() == 1 ? List.of() : rows);
  }
}
