package org.personalcontainers.cli.stack;

import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.exec.ExecCommand;
import org.personalcontainers.cli.files.CopyCommand;
import org.personalcontainers.cli.operation.DataDeletionFlow;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.user.UserOptions;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackOwners;
import org.personalcontainers.core.api.workload.StackPasswordList;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.value.StackName;

/** The {@code pcctl stack} command group. */
public final class StackCommands {
  private static final String NONE = "--none";
  private static final String VOLUMES = "--volumes";

  private StackCommands() {}

  public static CommandGroup group() {
    var inspection = new InspectionCommands(StackKind.STACK);
    var lifecycle = new LifecycleCommands(StackKind.STACK);
    return new CommandGroup()
        .add(
            "catalogue",
            "List the catalogue, describe an entry, or add your own",
            StackCatalogueCommand::command)
        .add(
            "deploy",
            "Deploy or update a stack from a compose file",
            ComposeCommands::deployCommand)
        .add(
            "diff", "Show what deploying a compose file would change", ComposeCommands::diffCommand)
        .add("check", "Validate a compose file", ComposeCommands::checkCommand)
        .add(
            "config",
            "Print a compose file merged with its other files",
            ComposeCommands::configCommand)
        .add("ls", "List stacks", StackCommands::listCommand)
        .add("ps", "List the services and tasks of a stack", inspection::psCommand)
        .add("show", "Show the compose file, settings and URLs of a stack", inspection::showCommand)
        .add("password", "Show the generated passwords of a stack", StackCommands::passwordCommand)
        .add("owner", "List or change the owners of stacks", StackCommands::ownerCommand)
        .add("history", "List the revisions of a stack", inspection::historyCommand)
        .add("logs", "Show the logs of a stack from all nodes", StackCommands::logsCommand)
        .add(
            "exec",
            "Run a command in a container of a stack, on any node",
            ExecCommand.forStacks()::command)
        .add("cp", "Copy files to or from the volumes of a stack", CopyCommand::command)
        .add(
            "jobs",
            "List the scheduled jobs of a stack and their runs",
            StackJobCommands::jobsCommand)
        .add("run", "Start a scheduled job now", StackJobCommands::runCommand)
        .add("update", "Deploy the newest images of a stack", StackCommands::updateCommand)
        .add("scale", "Set the number of replicas of services", lifecycle::scaleCommand)
        .add("restart", "Restart the containers of a stack", lifecycle::restartCommand)
        .add("start", "Start a stopped stack", lifecycle::startCommand)
        .add("stop", "Stop a stack and keep its configuration", lifecycle::stopCommand)
        .add("rollback", "Roll back a stack to an earlier revision", lifecycle::rollbackCommand)
        .add("rm", "Remove a stack and its stored configuration", StackCommands::removeCommand);
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl stack ls [--output FORMAT]")
        .examples("pcctl stack ls", "pcctl stack ls --output json")
        .runs(StackCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    StackList response = cli.send(WorkloadApi.LIST_STACKS);
    return cli.print(response, StackTables.stacks(response));
  }

  private static CliCommand passwordCommand() {
    return CliCommand.api("pcctl stack password STACK [--output FORMAT]")
        .description(
            """
            Use it if you lost a password, or if the stack was deployed from cluster.yml. It
            requires the admin role and records an event. To change a password, deploy the stack
            with a new value in --env-file.
            """)
        .examples("pcctl stack password postgres")
        .argument("STACK", "Stack name")
        .runs(StackCommands::password);
  }

  private static ExitCode password(Invocation cli) {
    StackPasswordList response =
        cli.send(
            WorkloadApi.READ_STACK_PASSWORDS.with(
                ApiParameters.STACK, StackChangeFlow.stackName(cli)));
    var rows = TextTable.builder("SETTING", "PASSWORD");
    response.passwords().forEach((name, password) -> rows.add(name.value(), password));
    return cli.print(response, rows.build());
  }

  private static CliCommand ownerCommand() {
    return CliCommand.api("pcctl stack owner [STACK USER | STACK --none] [OPTIONS]")
        .description(
            """
            A deployer owns the stacks that they create, and can use no others. An admin can change
            the owner. The new owner gets the stack's data, passwords and secrets.
            """)
        .examples("pcctl stack owner", "pcctl stack owner shop ci")
        .optionalArgument("STACK", "Stack name")
        .optionalArgument("USER", "The new owner")
        .flag("Give the stack to the admins", NONE)
        .add(CliOptions.dryRun())
        .runs(StackCommands::owner);
  }

  private static ExitCode owner(Invocation cli) {
    Optional<String> user = cli.findArgument(1);
    ApiCall<?, StackOwners> call = WorkloadApi.LIST_STACK_OWNERS.call();
    if (cli.hasArgument(0) || cli.isSet(NONE)) {
      if (user.isPresent() == cli.isSet(NONE)) {
        throw CliException.invalidInput("specify either a user or " + NONE);
      }
      call =
          WorkloadApi.SET_STACK_OWNER
              .call(new StackOwners.Change(user.map(UserOptions::parseName)))
              .with(ApiParameters.STACK, StackChangeFlow.stackName(cli))
              .with(ApiParameters.DRY_RUN, cli.isDryRun());
    }
    StackOwners owners = cli.send(call);
    var rows = TextTable.builder("STACK", "OWNER");
    owners.owners().forEach((stack, owner) -> rows.add(stack.value(), owner.value()));
    return cli.print(owners, rows.build());
  }

  private static CliCommand logsCommand() {
    return CliCommand.api("pcctl stack logs STACK [SERVICE] [-f] [OPTIONS]")
        .description(
            """
            Lines are sorted by time and prefixed with their service and node. Logs are read from
            Docker, including those of recently exited containers, and are not stored.
            """)
        .examples(
            "pcctl stack logs blog",
            "pcctl stack logs blog web -f --tail 20",
            "pcctl stack logs blog --since 10m")
        .argument("STACK", "Stack name")
        .optionalArgument("SERVICE", "Service name (default: all services)")
        .with(LogOptions::addTo)
        .runs(cli -> LogViewer.show(StackChangeFlow.stackName(cli), cli.argument(1), cli));
  }

  private static CliCommand updateCommand() {
    return CliCommand.change(StackKind.STACK.synopsis("update", "[OPTIONS]"))
        .description(
            """
            Deploys the newest image that each service's update policy accepts, by default the
            newest digest of its tag.
            """)
        .examples(StackKind.STACK.examples("update", "", "--dry-run"))
        .add(CliOptions.noBackup(), StackKind.STACK.argument())
        .runs(StackCommands::update);
  }

  private static ExitCode update(Invocation cli) {
    return StackChangeFlow.runNamed(
        cli, StackChangeFlow.Goal.RUNNING, WorkloadApi.UPDATE_STACK_IMAGES);
  }

  private static CliCommand removeCommand() {
    return CliCommand.change("pcctl stack rm STACK [OPTIONS]")
        .description(
            """
            The stack's volumes are kept, unless an admin adds --volumes. That also deletes the
            relative bind mounts that became block volumes. Other bind-mounted directories,
            external volumes and volumes that other stacks use are kept.
            """)
        .examples(
            "pcctl stack rm blog",
            "pcctl stack rm blog --yes",
            "pcctl stack rm blog --volumes --dry-run")
        .flag("Also delete its named volumes permanently", VOLUMES)
        .argument("STACK", "Stack name")
        .runs(StackCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    return (cli.isSet(VOLUMES) ? removeWithVolumes(cli) : Optional.<ExitCode>empty())
        .orElseGet(() ->
            StackChangeFlow.runNamed(cli, StackChangeFlow.Goal.STOPPED, WorkloadApi.REMOVE_STACK));
  }

  /** Returns empty if the stack has no volumes. Also works after the stack was removed. */
  private static Optional<ExitCode> removeWithVolumes(Invocation cli) {
    StackName name = StackChangeFlow.stackName(cli);
    var call = StorageApi.DELETE_STACK_VOLUMES.with(ApiParameters.STACK, name);
    DataDeletionFlow flow = new DataDeletionFlow(cli);
    return cli.client()
        .find(call.dryRun())
        .map(preview ->
            flow.confirm(preview, "Remove stack " + name + " and delete this data")
                .orElseGet(() -> {
                  cli.client().find(WorkloadApi.REMOVE_STACK.with(ApiParameters.STACK, name));
                  return flow.run(call, preview);
                }));
  }
}
