package org.personalcontainers.cli.volume;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.VolumeMove;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.NodeName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume move}. */
final class VolumeMoveCommand implements CliCommand {
  private static final String TO = "--to";
  private static final String NODE = "--node";

  @Override
  public CommandSpec spec() {
    return SpecChangeFlow.helpPage(
            "pcctl volume move NAME [--to block|local|shared] [--node NODE] [OPTIONS]",
            List.of(
                "A block volume moves to another node without a copy. For any other move, the stack",
                "stops while its files are copied and verified. The old files are kept until you",
                "delete them with \"pcctl volume rm\". If the move fails or is canceled, the stack",
                "starts again with the old files."),
            List.of(
                "pcctl volume move gitea_db --node pi2",
                "pcctl volume move gitea_db --to block --dry-run",
                "pcctl volume move /opt/docker/services/wiki/data --to block",
                "pcctl volume move monitoring_metrics --to local --node pi3"))
        .addPositional(
            CliOptions.positional(
                0, "1", "NAME", "Named volume, or path of a directory on the shared volume"))
        .addOption(
            CliOptions.value(
                "KIND",
                "block, local or shared (default: block; with --node, the current kind)",
                TO))
        .addOption(CliOptions.value("NODE", "Node for a block volume or a local volume", NODE));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    VolumeMove.Request request;
    try {
      request =
          new VolumeMove.Request(
              option(args, TO).map(new ApiParameter<>("to", StorageKind.class, "")::parse),
              option(args, NODE).map(NodeName::new));
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput("invalid destination: " + invalid.getMessage());
    }
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      return move(client, args.matchedPositionalValue(0, ""), request, args, console);
    }
  }

  private static Optional<String> option(ParseResult args, String name) {
    return Optional.of(args.matchedOptionValue(name, "")).filter(value -> !value.isEmpty());
  }

  /** Shows the plan, asks for confirmation, and waits until the stack runs again. */
  static ExitCode move(
      ApiClient client,
      String name,
      VolumeMove.Request request,
      ParseResult args,
      CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    var call =
        ApiEndpoints.MOVE_NAMED_VOLUME.call(request).with(ApiParameters.VOLUME_OR_PATH, name);
    VolumeMove preview = client.send(call.dryRun());
    String plan = preview.operation().description() + ". " + effect(preview);
    if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
      return print(preview, "Would " + plan, console, format);
    }
    console.warn("this will " + plan);
    if (ConfirmationPrompt.confirm("Move " + name + "?", args, console)
        == ConfirmationPrompt.Choice.NO) {
      return ExitCode.FAILURE;
    }
    VolumeMove started = client.send(call);
    OperationId id = started.operation().id();
    if (CliOptions.isSet(args, CliOptions.NO_WAIT)) {
      String command = client.withContext("pcctl operation show " + id + " --watch");
      return print(started, "To follow it, run: " + command, console, format);
    }
    ExitCode code = new OperationWatcher(client, args, console).watch(id);
    if (code == ExitCode.FAILURE && started.copies()) {
      console.warn(
          "the stack keeps its old files; to delete an incomplete copy, see: "
              + client.withContext("pcctl volume ls"));
    }
    return code == ExitCode.SUCCESS && started.content().isPresent()
        ? new StackProgressWatcher(client, console, format, started.stack())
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

  private static ExitCode print(
      VolumeMove move, String text, CliConsole console, OutputFormat format) {
    new ResponseOutput<>(
            JsonCodec.of(VolumeMove.class), move, List.of(new TextTable(List.of(List.of(text)))))
        .print(console.out(), format);
    return ExitCode.SUCCESS;
  }
}
