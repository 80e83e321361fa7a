package org.personalcontainers.cli.volume;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.operation.DataDeletionFlow;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.OperationList;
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
                "Deletes all files of the volume. This cannot be undone. No running or stopped stack may",
                "use it. After \"pcctl volume move\", deletes only the old files.",
                "A volume of cluster.yml must be removed from that file first, and all nodes must be",
                "reachable. After you confirm, the deletion continues on the cluster."),
            List.of(
                "pcctl volume rm gitea_db --dry-run",
                "pcctl volume rm /opt/docker/services/wiki/data",
                "pcctl volume rm media"))
        .addPositional(
            CliOptions.positional(
                0, "1", "NAME", "Volume name, or path of a directory on the shared volume"))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun());
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    String name = args.matchedPositionalValue(0, "");
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      var call =
          clusterVolume(name).map(it -> ApiEndpoints.DELETE_VOLUME.with(ApiParameters.VOLUME, it));
      Optional<VolumeDeletion> found = call.flatMap(it -> client.find(it.dryRun()));
      if (found.isEmpty()) {
        return deleteNamed(new DataDeletionFlow(client, args, console), name);
      }
      VolumeDeletion preview = found.get();
      if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
        TextTable table = new TextTable(List.of(List.of("Would " + preview.consequence() + ".")));
        new ResponseOutput<>(JsonCodec.of(VolumeDeletion.class), preview, List.of(table))
            .print(console.out(), OutputFormat.of(args));
        return ExitCode.SUCCESS;
      }
      console.warn("this will " + preview.consequence());
      String question = "Delete volume " + name + " in cluster " + client.cluster() + "?";
      if (ConfirmationPrompt.confirm(question, args, console) != ConfirmationPrompt.Choice.YES) {
        return ExitCode.FAILURE;
      }
      VolumeDeletion started = client.send(call.orElseThrow());
      OperationWatcher watcher = new OperationWatcher(client, args, console);
      // The confirmation covers only the directories that the user has seen.
      return started.directories().equals(preview.directories())
          ? watcher.watchConfirmed(started.operation().id())
          : watcher.watch(started.operation().id());
    }
  }

  private static ExitCode deleteNamed(DataDeletionFlow flow, String name) {
    var call = ApiEndpoints.DELETE_NAMED_VOLUME.with(ApiParameters.VOLUME_OR_PATH, name);
    OperationList.Item preview = flow.client().send(call.dryRun());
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
