package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.RestoreFlow;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.RestartStackRequest;
import org.personalcontainers.core.api.workload.ScaleStackRequest;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.value.StackName;

/** The commands that change a deployed stack or app. */
public record LifecycleCommands(StackKind kind) {
  private static final String WITH_DATA = "--with-data";

  public CliCommand scaleCommand() {
    boolean isApp = kind == StackKind.APP;
    return CliCommand.change(
            kind.synopsis("scale", isApp ? "REPLICAS [OPTIONS]" : "SERVICE=REPLICAS... [OPTIONS]"))
        .description(
            "Running containers are not restarted.",
            "The next pcctl " + kind.group() + " deploy sets the number again.")
        .examples(
            isApp
                ? kind.examples("scale", "3", "0")
                : kind.examples("scale", "web=3", "web=2 worker=0"))
        .add(kind.argument())
        .add(
            isApp
                ? CliOptions.positional(1, "1", "REPLICAS", "Number of containers")
                : CliOptions.positionals(
                    1, "SERVICE=REPLICAS", "Service and its number of replicas"))
        .runs(this::scale);
  }

  private ExitCode scale(Invocation cli) {
    SortedMap<ServiceName, Integer> replicas = new TreeMap<>();
    if (kind == StackKind.APP) {
      replicas.put(new ServiceName(AppComposeFile.SERVICE), parseCount(cli.argument(1)));
    } else {
      for (String argument : cli.arguments(1)) {
        String[] parts = argument.split("=", 2);
        if (parts.length < 2) {
          throw CliException.invalidInput(
              "invalid argument \"%s\": expected SERVICE=REPLICAS, such as web=3\nTo list services, run: pcctl stack ps %s"
                  .formatted(argument, cli.argument(0)));
        }
        replicas.put(parseService(parts[0]), parseCount(parts[1]));
      }
    }
    return StackChangeFlow.runNamed(
        cli,
        StackChangeFlow.Goal.RUNNING,
        WorkloadApi.SCALE_STACK.call(new ScaleStackRequest(replicas)));
  }

  private static int parseCount(String text) {
    if (!text.matches("[0-9]{1,9}")) {
      throw CliException.invalidInput(
          "invalid number of replicas \"" + text + "\": expected a number such as 3");
    }
    return Integer.parseInt(text);
  }

  public CliCommand restartCommand() {
    String rolling =
        "Replaces the containers of a service one at a time, with the same image and settings.";
    return kind == StackKind.APP
        ? CliCommand.change(kind.synopsis("restart", "[OPTIONS]"))
            .description(rolling)
            .examples(kind.examples("restart", ""))
            .add(kind.argument())
            .runs(this::restart)
        : CliCommand.change(kind.synopsis("restart", "[SERVICE...] [OPTIONS]"))
            .description(
                rolling,
                "The service's update_config applies. Jobs run again only if you name them.")
            .examples(kind.examples("restart", "", "web worker"))
            .add(kind.argument())
            .optionalArguments("SERVICE", "Services to restart (default: all)")
            .runs(this::restart);
  }

  private ExitCode restart(Invocation cli) {
    List<ServiceName> services =
        Stream.of(cli.arguments(1)).map(LifecycleCommands::parseService).toList();
    return StackChangeFlow.runNamed(
        cli,
        StackChangeFlow.Goal.RUNNING,
        WorkloadApi.RESTART_STACK.call(new RestartStackRequest(services)));
  }

  static ServiceName parseService(String text) {
    return CliOptions.parse(text, ServiceName::new, "To list services, run: pcctl stack ps");
  }

  public CliCommand startCommand() {
    return CliCommand.change(kind.synopsis("start", "[OPTIONS]"))
        .description("Starts the last deployed version. One-time jobs run again.")
        .examples(kind.examples("start", "", "--no-wait"))
        .add(kind.argument())
        .runs(this::start);
  }

  private ExitCode start(Invocation cli) {
    return StackChangeFlow.runNamed(cli, StackChangeFlow.Goal.RUNNING, WorkloadApi.START_STACK);
  }

  public CliCommand stopCommand() {
    return CliCommand.change(kind.synopsis("stop", "[OPTIONS]"))
        .description(
            "Its volumes are kept.",
            "It stays stopped until you run pcctl " + kind.group() + " start or deploy it again.")
        .examples(kind.examples("stop", "", "--no-wait"))
        .add(kind.argument())
        .runs(this::stop);
  }

  private ExitCode stop(Invocation cli) {
    return StackChangeFlow.runNamed(cli, StackChangeFlow.Goal.STOPPED, WorkloadApi.STOP_STACK);
  }

  public CliCommand rollbackCommand() {
    return CliCommand.change(kind.synopsis("rollback", "[--to REVISION] [OPTIONS]"))
        .description(
            "Also restores that revision's configs and secrets. Without --to, undoes the last"
                + " change and skips restarts and revisions that failed.",
            "To list revisions, run pcctl " + kind.group() + " history.")
        .examples(kind.examples("rollback", "", "--to 3 --dry-run"))
        .add(CliOptions.noBackup(), kind.argument())
        .flag("Also restore the data, from the backup before the update", WITH_DATA)
        .option("REVISION", "Revision to restore (default: the previous one)", "--to")
        .runs(this::rollback);
  }

  private ExitCode rollback(Invocation cli) {
    if (cli.isSet(WITH_DATA)) {
      return restore(StackChangeFlow.stackName(cli), cli);
    }
    return StackChangeFlow.runNamed(
        cli,
        StackChangeFlow.Goal.RUNNING,
        withRevision(WorkloadApi.ROLLBACK_STACK.call(), cli, "--to"));
  }

  private static ExitCode restore(StackName name, Invocation cli) {
    Optional<String> revision = cli.option("--to");
    BackupList.Item backup =
        cli.send(StorageApi.LIST_BACKUPS).backups().stream()
            .filter(it ->
                it.stack().equals(Optional.of(name)) && it.reason() == BackupAction.Reason.UPDATE)
            .filter(it -> revision.isEmpty() || it.revision().map(String::valueOf).equals(revision))
            .findFirst()
            .orElseThrow(() ->
                CliException.failed(
                    "stack %s has no backup from before an update%s\nTo choose another backup, run: pcctl backup history %1$s"
                        .formatted(name, revision.map(" of revision "::concat).orElse(""))));
    int saved = backup.revision().orElseThrow();
    if (revision.isEmpty()
        && cli
                .send(WorkloadApi.GET_STACK_HISTORY.with(ApiParameters.STACK, name))
                .revisions()
                .stream()
                .filter(it -> it.number() > saved)
                .count()
            > 1) {
      throw CliException.failed(
          "the last backup before an update is from %s, and stack %s has changed several times since\nTo undo all those changes, add: --to %d\nTo choose another backup, run: pcctl backup history %2$s"
              .formatted(BackupTables.time(backup.time()), name, saved));
    }
    return new RestoreFlow(cli)
        .restore(backup.id(), new BackupMessages.Restore(Optional.empty(), Optional.empty()));
  }

  /** Adds the revision number in the option, if it is given. */
  static <T> ApiCall<NoBody, T> withRevision(
      ApiCall<NoBody, T> call, Invocation cli, String option) {
    if (!cli.isSet(option)) {
      return call;
    }
    String text = cli.option(option, "");
    if (!text.matches("[0-9]{1,9}")) {
      throw CliException.invalidInput(
          "invalid value for %s: \"%s\": expected a revision number\nTo list revisions, run: pcctl stack history %s"
              .formatted(option, text, cli.argument(0)));
    }
    return call.with(ApiParameters.STACK_REVISION, Long.valueOf(text));
  }
}
