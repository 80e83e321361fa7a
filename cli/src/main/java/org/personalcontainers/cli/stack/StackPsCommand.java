package org.personalcontainers.cli.stack;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.output.FindingLines;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.StackList;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl stack ps} and {@code pcctl app ps}. */
public record StackPsCommand(StackKind kind) implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl %s ps [%s] [--all] [--output FORMAT]".formatted(kind.group(), kind.name()),
            List.of(
                "A task is one container of a service. Failed tasks are listed with their error.",
                "Without a name, lists only the services of all " + kind.group() + "s."),
            kind.examples("ps", "", "--all", "--output json"))
        .addPositional(kind.argument().toBuilder().arity("0..1").required(false).build())
        .addOption(CliOptions.flag("Also list tasks that were shut down", "-a", "--all"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    String name = args.matchedPositionalValue(0, "");
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      StackList selected = select(client.send(ApiEndpoints.LIST_STACKS), name);
      if (name.isEmpty() || format == OutputFormat.TABLE) {
        new ResponseOutput<>(
                JsonCodec.of(StackList.class), selected, List.of(StackTables.services(selected)))
            .print(console.out(), format);
      }
      if (!name.isEmpty()) {
        printTasks(client, selected, args, console);
      }
      if (format == OutputFormat.TABLE && !selected.findings().isEmpty()) {
        console.out().print("\n");
        FindingLines.table(HealthReport.of(Instant.now(), selected.findings()))
            .print(console.out());
      }
      return ExitCode.SUCCESS;
    }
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

  private static void printTasks(
      ApiClient client, StackList selected, ParseResult args, CliConsole console) {
    StackList.Stack stack = selected.stacks().getFirst();
    boolean all = CliOptions.isSet(args, "--all");
    StackTasks tasks =
        new StackTasks(
            client
                .send(ApiEndpoints.LIST_STACK_TASKS.with(ApiParameters.STACK, stack.name()))
                .tasks()
                .stream()
                .filter(task -> all || task.state() != StackTasks.TaskState.SHUTDOWN)
                .toList());
    OutputFormat format = OutputFormat.of(args);
    if (format == OutputFormat.TABLE && !tasks.tasks().isEmpty()) {
      console.out().print("\n");
    }
    new ResponseOutput<>(
            JsonCodec.large(StackTasks.class), tasks, List.of(table(selected, stack.name(), tasks)))
        .print(console.out(), format);
  }

  private static TextTable table(StackList stacks, StackName stack, StackTasks tasks) {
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
}
