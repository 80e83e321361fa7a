package org.personalcontainers.cli.volume;

import java.util.List;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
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
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.VolumeDeletion;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.VolumeName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume rm}. */
final class VolumeRemoveCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl volume rm NAME [--yes] [--dry-run] [--output FORMAT]",
            List.of(
                "Unmounts the volume on all nodes and deletes all its files. This cannot be undone.",
                "Remove the volume from cluster.yml first. No service may use it, and all nodes must",
                "be reachable. After you confirm, the deletion continues on the cluster."),
            List.of("pcctl volume rm media --dry-run", "pcctl volume rm media"))
        .addPositional(CliOptions.positional(0, "1", "NAME", "Volume name"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    var call = ApiEndpoints.DELETE_VOLUME.with(ApiParameters.VOLUME, volume(args));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      VolumeDeletion preview = client.send(call.with(ApiParameters.DRY_RUN, true));
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        TextTable table = new TextTable(List.of(List.of("Would " + preview.consequence() + ".")));
        new ResponseOutput<>(JsonCodec.of(VolumeDeletion.class), preview, List.of(table))
            .print(console.out(), format);
        return ExitCode.SUCCESS;
      }
      console.warn("this will " + preview.consequence());
      String question = "Delete volume " + volume(args) + " in cluster " + client.cluster() + "?";
      if (ConfirmationPrompt.confirm(question, args, console) != ConfirmationPrompt.Choice.YES) {
        return ExitCode.FAILURE;
      }
      VolumeDeletion started = client.send(call);
      OperationWatcher watcher = new OperationWatcher(client, args, console);
      // The confirmation covers only the directories that the user has seen.
      return started.directories().equals(preview.directories())
          ? watcher.watchConfirmed(started.operation().id())
          : watcher.watch(started.operation().id());
    }
  }

  private static VolumeName volume(ParseResult args) {
    try {
      return new VolumeName(args.matchedPositionalValue(0, ""));
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(e.problem() + "\n" + e.remedy());
    }
  }
}
