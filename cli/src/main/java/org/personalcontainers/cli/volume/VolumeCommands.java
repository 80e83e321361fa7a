package org.personalcontainers.cli.volume;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.change.LongPoller;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.declaration.CommandGroup;
import org.personalcontainers.cli.operation.DataDeletionFlow;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.storage.VolumeDeletion;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/** The {@code pcctl volume} command group. */
public final class VolumeCommands {
  private static final String WATCH = "--watch";
  private static final String FULL = "--full";

  private VolumeCommands() {}

  public static CommandGroup group() {
    return new CommandGroup()
        .add("ls", "List shared and named volumes", VolumeCommands::listCommand)
        .add(
            "status",
            "Show the health, capacity and bricks (data copies) of volumes",
            VolumeCommands::statusCommand)
        .add("heal", "Update the outdated copies of a volume's files", VolumeCommands::healCommand)
        .add("verify", "Compare the copies of block volumes", VolumeVerifyCommand::command)
        .add("resolve", "List and resolve conflicting copies", VolumeResolveCommand::command)
        .add(
            "replicate",
            "Turn a local volume into a replicated one",
            VolumeReplicateCommand::command)
        .add("move", "Move a volume to another node or kind of storage", VolumeMoveCommand::command)
        .add(
            "rm",
            "Permanently delete a volume that is no longer used",
            VolumeCommands::removeCommand);
  }

  static VolumeName volumeName(Invocation cli) {
    return CliOptions.parse(cli.argument(0), VolumeName::new);
  }

  static String files(int count) {
    return count == 1 ? "1 file" : count + " files";
  }

  private static CliCommand listCommand() {
    return CliCommand.api("pcctl volume ls [--output FORMAT]")
        .description(
            """
            Lists the volumes from cluster.yml, which every node mounts, and then the named
            volumes. A block volume is replicated and moves to another node with its services. A
            local volume exists on one node, and its services run only there. For the details of a
            finding, run: pcctl cluster status
            """)
        .examples("pcctl volume ls", "pcctl volume ls --output json")
        .runs(VolumeCommands::list);
  }

  private static ExitCode list(Invocation cli) {
    VolumeList response = cli.send(StorageApi.LIST_VOLUMES.with(ApiParameters.NAMED_VOLUMES, true));
    var rows = TextTable.builder("NAME", "TYPE", "MOUNT", "STATUS", "HEAL", "FINDINGS");
    for (VolumeList.Volume volume : response.volumes()) {
      String heals =
          volume
              .pendingHeals()
              .map(fact -> StateLabels.describe(fact, count -> count + " pending"))
              .orElse("-");
      rows.add(
          volume.name().value(),
          type(volume),
          volume.mount().value(),
          StateLabels.ofConstant(volume.state().name()),
          heals,
          volume.findings().isEmpty()
              ? "-"
              : volume.findings().stream()
                  .map(FindingCode::name)
                  .collect(Collectors.joining(", ")));
    }
    return cli.print(
        response,
        response.named().isEmpty()
            ? List.of(rows.build())
            : List.of(rows.build(), namedTable(response.named())));
  }

  static TextTable namedTable(List<VolumeList.NamedVolume> volumes) {
    var rows =
        TextTable.builder(
            "NAMED VOLUME", "KIND", "NODE", "STACK", "SIZE", "USED", "COPIES", "STATUS");
    for (VolumeList.NamedVolume volume : volumes) {
      rows.add(
          volume.name(),
          volume.kind().keyword(),
          volume.node().map(NodeName::value).orElse("-"),
          volume.stack().orElse("-"),
          volume.sizeBytes().map(ByteSizes::format).orElse("-")
              + volume
                  .limitBytes()
                  .map(limit -> " (max " + ByteSizes.format(limit) + ")")
                  .orElse(""),
          volume.usedPercent().map(used -> used + "%").orElse("-"),
          volume.onlineCopies() + "/" + volume.copies(),
          StateLabels.ofConstant(volume.state().name()));
    }
    return rows.build();
  }

  static String type(VolumeList.Volume volume) {
    return volume.replication().map(VolumeCommands::describe).orElse("local (not replicated)");
  }

  private static String describe(VolumeList.Replication replication) {
    return "replica " + replication.replicas() + (replication.arbiters() == 0 ? "" : " + arbiter");
  }

  private static CliCommand statusCommand() {
    return CliCommand.api("pcctl volume status [NAME] [--watch] [--output FORMAT]")
        .description(
            """
            The health is HEALTHY, DEGRADED (a copy is offline or outdated), READ-ONLY, SPLIT-BRAIN
            or UNAVAILABLE. A new volume is PENDING, and one that no node reports is UNKNOWN. The
            capacity is that of the fullest disk with a copy.
            """)
        .examples("pcctl volume status", "pcctl volume status docker --watch")
        .flag("Watch until the volumes are healthy and no operation is running", "-w", WATCH)
        .optionalArgument("NAME", "Volume name (default: all)")
        .runs(VolumeCommands::status);
  }

  private static ExitCode status(Invocation cli) {
    if (!cli.isSet(WATCH)) {
      return cli.query(statusRequest(cli), VolumeCommands::statusTables);
    }
    ProgressDisplay display = new ProgressDisplay(cli.console(), cli.format());
    LongPoller<VolumeStatusList> poller =
        new LongPoller<>(
            cli.client(), statusRequest(cli), display, "To resume, run the command again.");
    VolumeStatusList status = poller.next(poller.request());
    boolean waited = false;
    while (!status.volumes().stream().allMatch(VolumeCommands::isSettled)) {
      display.show(
          cli.console().isTerminal() ? statusLines(status) : VolumeStatusTables.logLines(status));
      waited = true;
      poller.pause();
      poller.pause();
      status = poller.next(poller.request());
    }
    if (waited) {
      display.show(List.of());
    }
    return cli.print(status, statusTables(status));
  }

  private static ApiCall<NoBody, VolumeStatusList> statusRequest(Invocation cli) {
    ApiCall<NoBody, VolumeStatusList> call =
        StorageApi.GET_VOLUME_STATUS.with(
            ApiParameters.NAMED_VOLUMES, cli.hasArgument(0) || !cli.isSet(WATCH));
    return cli.hasArgument(0) ? call.with(ApiParameters.VOLUME, volumeName(cli)) : call;
  }

  private static List<TextTable> statusTables(VolumeStatusList response) {
    return VolumeStatusTables.of(response);
  }

  private static boolean isSettled(VolumeStatusList.Item item) {
    return item.health() == VolumeStatusList.Health.HEALTHY && item.operation().isEmpty();
  }

  private static List<String> statusLines(VolumeStatusList status) {
    return statusTables(status).stream()
        .filter(table -> !table.rows().isEmpty())
        .flatMap(table -> Stream.concat(table.lines().stream(), Stream.of("")))
        .toList();
  }

  private static CliCommand healCommand() {
    return CliCommand.of("pcctl volume heal NAME [--full] [OPTIONS]")
        .description(
            """
            The cluster heals files automatically. This command starts a heal now and waits until
            no file is pending. All bricks must be online. The volume stays usable.

            With --full, it also checks every file and restores copies that are missing without
            Gluster's knowledge. That can take hours on a large volume.
            """)
        .examples("pcctl volume heal docker", "pcctl volume heal docker --full")
        .flag("Check all files, not only those known to be outdated", FULL)
        .add(CliOptions.yes(), CliOptions.dryRun())
        .add(OutputFormat.option(), EndpointResolver.option())
        .argument("NAME", "Volume name")
        .runs(VolumeCommands::heal);
  }

  private static ExitCode heal(Invocation cli) {
    ApiCall<NoBody, OperationList.Item> call =
        StorageApi.HEAL_VOLUME
            .with(ApiParameters.VOLUME, volumeName(cli))
            .with(ApiParameters.FULL_HEAL, cli.isSet(FULL));
    if (!cli.isDryRun()) {
      return new OperationWatcher(cli).watch(cli.send(call).id());
    }
    OperationList.Item preview = cli.send(call.dryRun());
    return cli.print(preview, TextTable.ofRow("Would " + preview.description() + "."));
  }

  private static CliCommand removeCommand() {
    return CliCommand.api("pcctl volume rm NAME [--yes] [--dry-run] [--output FORMAT]")
        .description(
            """
            Deletes all files of the volume. This cannot be undone. No running or stopped stack may
            use it. After "pcctl volume move", deletes only the old files. A volume of cluster.yml
            must be removed from that file first, and all nodes must be reachable. After you
            confirm, the deletion continues on the cluster.
            """)
        .examples(
            "pcctl volume rm gitea_db --dry-run",
            "pcctl volume rm /opt/docker/services/wiki/data",
            "pcctl volume rm media")
        .argument("NAME", "Volume name, or path of a directory on the shared volume")
        .add(CliOptions.yes(), CliOptions.dryRun())
        .runs(VolumeCommands::remove);
  }

  private static ExitCode remove(Invocation cli) {
    String name = cli.argument(0);
    var call =
        clusterVolume(name).map(it -> StorageApi.DELETE_VOLUME.with(ApiParameters.VOLUME, it));
    Optional<VolumeDeletion> found = call.flatMap(it -> cli.client().find(it.dryRun()));
    if (found.isEmpty()) {
      return deleteNamed(new DataDeletionFlow(cli), name);
    }
    VolumeDeletion preview = found.get();
    if (cli.isDryRun()) {
      return cli.print(preview, TextTable.ofRow("Would " + preview.consequence() + "."));
    }
    cli.warn("this will " + preview.consequence());
    String question = "Delete volume " + name + " in cluster " + cli.client().cluster() + "?";
    if (!cli.confirm(question)) {
      return ExitCode.FAILURE;
    }
    VolumeDeletion started = cli.send(call.orElseThrow());
    OperationWatcher watcher = new OperationWatcher(cli);
    // The confirmation covers only the directories that the user has seen.
    return started.directories().equals(preview.directories())
        ? watcher.watchConfirmed(started.operation().id())
        : watcher.watch(started.operation().id());
  }

  private static ExitCode deleteNamed(DataDeletionFlow flow, String name) {
    var call = StorageApi.DELETE_NAMED_VOLUME.with(ApiParameters.VOLUME_OR_PATH, name);
    OperationList.Item preview = flow.cli().send(call.dryRun());
    return flow.confirm(preview, "Delete this data").orElseGet(() -> flow.run(call, preview));
  }

  private static Optional<VolumeName> clusterVolume(String name) {
    try {
      return Optional.of(new VolumeName(name));
    } catch (InvalidValueException onlyNamedVolume) {
      return Optional.empty();
    }
  }
}
