package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.FindingLines;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.StackDetails;
import org.personalcontainers.core.api.workload.StackHistory;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** The commands that show a deployed stack or app. */
public record InspectionCommands(StackKind kind) {

  public CliCommand psCommand() {
    return CliCommand.api(
            "pcctl %s ps [%s] [--all] [--output FORMAT]".formatted(kind.group(), kind.name()))
        .description(
            "A task is one container of a service. Failed tasks are listed with their error.",
            "Without a name, lists only the services of all " + kind.group() + "s.")
        .examples(kind.examples("ps", "", "--all", "--output json"))
        .add(kind.argument().toBuilder().arity("0..1").required(false).build())
        .flag("Also list tasks that were shut down", "-a", "--all")
        .runs(this::ps);
  }

  private ExitCode ps(Invocation cli) {
    String name = cli.argument(0);
    StackList selected = select(cli.send(WorkloadApi.LIST_STACKS), name);
    if (name.isEmpty() || cli.printsTables()) {
      cli.print(selected, StackTables.services(selected));
    }
    if (!name.isEmpty()) {
      printTasks(selected, cli);
    }
    if (cli.printsTables() && !selected.findings().isEmpty()) {
      cli.out().print("\n");
      FindingLines.table(HealthReport.of(Instant.now(), selected.findings())).print(cli.out());
    }
    return ExitCode.SUCCESS;
  }

  private StackList select(StackList all, String name) {
    List<StackList.Stack> ofKind =
        all.stacks().stream()
            .filter(stack -> kind == StackKind.STACK || StackTables.isApp(stack))
            .toList();
    List<StackList.Stack> matches =
        name.isEmpty()
            ? ofKind
            : all.stacks().stream().filter(stack -> stack.name().value().equals(name)).toList();
    if (matches.isEmpty() && !name.isEmpty()) {
      List<String> names = ofKind.stream().map(stack -> stack.name().value()).toList();
      String available =
          names.isEmpty()
              ? "no " + kind.group() + "s exist"
              : "available " + kind.group() + "s: " + String.join(", ", names);
      throw CliException.invalidInput(
          "no such %1$s: %2$s; %3$s\nTo list %1$ss, run: pcctl %1$s ls"
              .formatted(kind.group(), name, available));
    }
    return all.filter(matches::contains);
  }

  private static void printTasks(StackList selected, Invocation cli) {
    StackList.Stack stack = selected.stacks().getFirst();
    boolean all = cli.isSet("--all");
    StackTasks tasks =
        new StackTasks(
            cli
                .send(WorkloadApi.LIST_STACK_TASKS.with(ApiParameters.STACK, stack.name()))
                .tasks()
                .stream()
                .filter(task -> all || task.state() != StackTasks.TaskState.SHUTDOWN)
                .toList());
    if (cli.printsTables() && !tasks.tasks().isEmpty()) {
      cli.out().print("\n");
    }
    cli.print(tasks, taskTable(selected, stack.name(), tasks));
  }

  private static TextTable taskTable(StackList stacks, StackName stack, StackTasks tasks) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("TASK", "ID", "NODE", "STATE", "AGE", "IMAGE", "ERROR"));
    Instant now = Instant.now();
    for (StackTasks.Task task : tasks.tasks()) {
      boolean isStopping = task.state() == StackTasks.TaskState.RUNNING && !task.isRunning();
      rows.add(
          List.of(
              stack + "_" + task.service() + task.slot().map(slot -> "." + slot).orElse(""),
              task.id().substring(0, Math.min(12, task.id().length())),
              task.node().map(NodeName::value).orElse("-"),
              isStopping ? "Stopping" : StateLabels.ofConstant(task.state().name()),
              HumanDurations.format(
                  task.createdAt().isAfter(now)
                      ? Duration.ZERO
                      : Duration.between(task.createdAt(), now)),
              task.image(),
              task.state() == StackTasks.TaskState.PENDING && stacks.explains(stack, task.service())
                  ? ""
                  : task.error().orElse("")));
    }
    return new TextTable(tasks.tasks().isEmpty() ? List.of() : rows);
  }

  public CliCommand showCommand() {
    return CliCommand.api(kind.synopsis("show", "[--revision REVISION] [--output FORMAT]"))
        .description(
            """
            Prints the file as it was deployed. The settings, URLs, notes and later changes precede
            it as comments, so you can save the output and deploy it. Secret values are masked.
            """)
        .examples(kind.examples("show", "", "--revision 3"))
        .add(kind.argument())
        .option("REVISION", "Revision to show (default: the running one)", "--revision")
        .runs(this::show);
  }

  private ExitCode show(Invocation cli) {
    StackDetails details = cli.send(showRequest(cli));
    StackHistory.Revision revision = details.revision();
    var rows = TextTable.builder();
    rows.add("# Name:", details.name().value());
    rows.add("# Revision:", revision.number() + " (" + revision.cause() + ")");
    rows.add("# Status:", StateLabels.ofConstant(revision.status().name()));
    rows.add("# Created:", StateLabels.time(revision.at()) + " by " + revision.by());
    if (kind == StackKind.STACK) {
      rows.add("# File:", revision.file());
    }
    details.urls().forEach(url -> rows.add("# URL:", url));
    details.ports().forEach(port -> rows.add("# Port:", port));
    details
        .settings()
        .forEach((name, value) -> rows.add("# Setting:", name + "=" + value.replace("\n", "\\n")));
    details
        .overrides()
        .forEach((service, change) -> {
          change.replicas().ifPresent(count -> rows.add(override(service, "replicas: " + count)));
          change.image().ifPresent(image -> rows.add(override(service, "image: " + image)));
        });
    if (ComposeYaml.settings(details.text(), VariableValues.NONE).stream()
        .anyMatch(StackSetting::isPassword)) {
      rows.add("# Note:", "To read its passwords: pcctl stack password " + details.name());
    }
    details.notes().stream().flatMap(String::lines).forEach(line -> rows.add("# Note:", line));
    return cli.print(
        details, rows.build(), new TextTable(details.text().lines().map(List::of).toList()));
  }

  private ApiCall<NoBody, StackDetails> showRequest(Invocation cli) {
    StackName name = StackChangeFlow.stackName(cli);
    return LifecycleCommands.withRevision(
        WorkloadApi.GET_STACK.with(ApiParameters.STACK, name), cli, "--revision");
  }

  private static List<String> override(ServiceName service, String value) {
    return List.of("# Override:", "service " + service + " has " + value + " (not in the file)");
  }

  public CliCommand historyCommand() {
    return CliCommand.api(kind.synopsis("history", "[--output FORMAT]"))
        .description(
            "The cluster keeps the last ten revisions, and the last five versions that did not"
                + " fail. Scaling and restarting do not create a new version.",
            "To restore a revision, run pcctl " + kind.group() + " rollback with --to.")
        .examples(kind.examples("history", "", "--output json"))
        .add(kind.argument())
        .runs(this::history);
  }

  private ExitCode history(Invocation cli) {
    StackHistory history =
        cli.send(
            WorkloadApi.GET_STACK_HISTORY.with(
                ApiParameters.STACK, StackChangeFlow.stackName(cli)));
    var rows =
        TextTable.builder("REVISION", "CREATED", "USER", "STATUS", "CAUSE", "IMAGES", "MESSAGE");
    for (StackHistory.Revision revision : history.revisions()) {
      rows.add(
          String.valueOf(revision.number()),
          StateLabels.time(revision.at()),
          revision.by(),
          StateLabels.ofConstant(revision.status().name()),
          revision.cause(),
          revision.images().values().stream()
              .map(StackTables::shortImage)
              .distinct()
              .collect(Collectors.joining(", ")),
          revision.rollbackReason().orElse(""));
    }
    return cli.print(history, rows.build());
  }
}
