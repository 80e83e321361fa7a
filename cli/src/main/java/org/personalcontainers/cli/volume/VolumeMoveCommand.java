package org.personalcontainers.cli.volume;

import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.storage.VolumeMove;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.value.NodeName;

/** {@code pcctl volume move}. */
final class VolumeMoveCommand {
  private static final String TO = "--to";
  private static final String NODE = "--node";

  private VolumeMoveCommand() {}

  static CliCommand command() {
    return CliCommand.change(
            "pcctl volume move NAME [--to block|local|shared] [--node NODE] [OPTIONS]")
        .description(
            """
            A block volume moves to another node without a copy. For any other move, the stack
            stops while its files are copied and verified. The old files are kept until you delete
            them with "pcctl volume rm". If the move fails or is canceled, the stack starts again
            with the old files.
            """)
        .examples(
            "pcctl volume move gitea_db --node pi2",
            "pcctl volume move gitea_db --to block --dry-run",
            "pcctl volume move /opt/docker/services/wiki/data --to block",
            "pcctl volume move monitoring_metrics --to local --node pi3")
        .argument("NAME", "Named volume, or path of a directory on the shared volume")
        .option(
            "KIND", "block, local or shared (default: block; with --node, the current kind)", TO)
        .option("NODE", "Node for a block volume or a local volume", NODE)
        .runs(VolumeMoveCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    VolumeMove.Request request;
    try {
      request =
          new VolumeMove.Request(
              option(cli, TO).map(new ApiParameter<>("to", StorageKind.class, "")::parse),
              option(cli, NODE).map(NodeName::new));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput("invalid destination: " + invalid.getMessage());
    }
    return move(cli.argument(0), request, cli);
  }

  private static Optional<String> option(Invocation cli, String name) {
    return Optional.of(cli.option(name, "")).filter(value -> !value.isEmpty());
  }

  /** Shows the plan, asks for confirmation, and waits until the stack runs again. */
  static ExitCode move(String name, VolumeMove.Request request, Invocation cli) {
    var call = StorageApi.MOVE_NAMED_VOLUME.call(request).with(ApiParameters.VOLUME_OR_PATH, name);
    VolumeMove preview = cli.send(call.dryRun());
    String plan = preview.operation().description() + ". " + effect(preview);
    if (cli.isDryRun()) {
      return print(preview, "Would " + plan, cli);
    }
    cli.warn("this will " + plan);
    if (!cli.confirm("Move " + name + "?")) {
      return ExitCode.FAILURE;
    }
    VolumeMove started = cli.send(call);
    OperationId id = started.operation().id();
    if (cli.isSet(CliOptions.NO_WAIT)) {
      String command = cli.client().withContext("pcctl operation show " + id + " --watch");
      return print(started, "To follow it, run: " + command, cli);
    }
    ExitCode code = new OperationWatcher(cli).watch(id);
    if (code == ExitCode.FAILURE && started.copies()) {
      cli.warn(
          "the stack keeps its old files; to delete an incomplete copy, see: "
              + cli.client().withContext("pcctl volume ls"));
    }
    return code == ExitCode.SUCCESS && started.content().isPresent()
        ? new StackProgressWatcher(cli.client(), cli.console(), cli.format(), started.stack())
            .awaitRunning(started.content().get())
        : code;
  }

  private static String effect(VolumeMove move) {
    if (!move.copies()) {
      return "The services that use it restart there.";
    }
    return "Stack %s %s while the files are copied and verified. The old files are kept."
        .formatted(move.stack(), move.content().isPresent() ? "stops" : "stays stopped");
  }

  private static ExitCode print(VolumeMove move, String text, Invocation cli) {
    return cli.print(move, TextTable.ofRow(text));
  }
}
