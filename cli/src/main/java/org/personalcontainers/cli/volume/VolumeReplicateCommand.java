package org.personalcontainers.cli.volume;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.ReplicationPlan;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.storage.VolumeMove;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DirectoryContents;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** {@code pcctl volume replicate}. */
final class VolumeReplicateCommand {
  private static final String FROM = "--from";

  private VolumeReplicateCommand() {}

  static CliCommand command() {
    return CliCommand.change("pcctl volume replicate VOLUME [--from NODE] [OPTIONS]")
        .description(
            """
            Copies one node's files to two other nodes, and compares their checksums. The services
            that use the volume restart once, and can then run on any node. No file is deleted.
            """)
        .examples(
            "pcctl volume replicate docker --dry-run",
            "pcctl volume replicate docker",
            "pcctl volume replicate docker --from pi1")
        .add(
            PositionalParamSpec.builder()
                .paramLabel("VOLUME")
                .arity("1")
                .required(true)
                .type(String.class)
                .description("Name of the volume")
                .build())
        .add(
            OptionSpec.builder(FROM)
                .paramLabel("NODE")
                .type(String.class)
                .description("Replicate this node's files; required if several nodes have files")
                .build())
        .runs(VolumeReplicateCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    VolumeName volume = new VolumeName(cli.argument(0));
    Optional<NodeName> from =
        Optional.of(cli.option(FROM, "")).filter(name -> !name.isEmpty()).map(NodeName::new);
    var call = StorageApi.REPLICATE_VOLUME.with(ApiParameters.VOLUME, volume);
    boolean dryRun = cli.isDryRun();
    ReplicationPlan plan =
        cli.send(
            call.with(ApiParameters.DRY_RUN, true).withBody(new ReplicationPlan.Request(from)));
    if (dryRun || cli.printsTables()) {
      print(plan, cli.out(), cli.format());
    } else {
      print(plan, cli.err(), OutputFormat.TABLE);
    }
    if (plan.source().isEmpty()) {
      throw CliException.invalidInput(
          ("several nodes have files in volume \"%s\", and only one node's files can be replicated; nothing was changed\n"
                  + "Choose a node with: %s. The other directories are kept.")
              .formatted(
                  volume,
                  cli.client().withContext("pcctl volume replicate " + volume + " --from NODE")));
    }
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    if (!cli.confirm("Replicate volume \"" + volume + "\"?")) {
      return ExitCode.FAILURE;
    }
    ReplicationPlan started = cli.send(call.withBody(new ReplicationPlan.Request(plan.source())));
    if (cli.isSet(CliOptions.NO_WAIT)) {
      TextTable hint =
          TextTable.ofRow(
              "To follow it, run: "
                  + cli.client()
                      .withContext(
                          "pcctl operation show "
                              + started.operation().orElseThrow()
                              + " --watch"));
      return cli.print(started, hint);
    }
    ExitCode code = new OperationWatcher(cli).watch(started.operation().orElseThrow());
    if (code == ExitCode.SUCCESS) {
      started.localVolumes().forEach(name -> offerMove(name, cli));
    }
    return code;
  }

  /** A move stops its stack, so the confirmation of the replication does not cover it. */
  private static void offerMove(String name, Invocation cli) {
    cli.warn(
        "volume %s is still on one node only; to replicate it too, run: %s"
            .formatted(
                name, cli.client().withContext("pcctl volume move " + name + " --to block")));
    if (cli.console().isTerminal() && !cli.isSet(CliOptions.YES) && cli.printsTables()) {
      try {
        var request = new VolumeMove.Request(Optional.of(StorageKind.BLOCK), Optional.empty());
        VolumeMoveCommand.move(name, request, cli);
      } catch (CliException refused) {
        cli.warn(String.valueOf(refused.getMessage()));
      }
    }
  }

  private static void print(ReplicationPlan plan, PrintStream out, OutputFormat format) {
    var rows = TextTable.builder("NODE", "DIRECTORY", "FILES", "SIZE", "LAST CHANGE");
    plan.directories().forEach(directory -> rows.add(row(directory)));
    TextTable actions =
        new TextTable(
            plan.source().stream()
                .flatMap(source -> actions(plan, source).stream())
                .map(List::of)
                .toList());
    new ResponseOutput<>(JsonCodec.of(ReplicationPlan.class), plan, List.of(rows.build(), actions))
        .print(out, format);
  }

  private static List<String> row(ReplicationPlan.Directory directory) {
    DirectoryContents contents = directory.contents();
    String bound = contents.complete() ? "" : "more than ";
    return List.of(
        directory.node().value(),
        directory.path().value(),
        bound + contents.files(),
        bound + ByteSizes.format(contents.bytes()),
        contents.lastChange().map(StateLabels::time).orElse("-"));
  }

  private static List<String> actions(ReplicationPlan plan, NodeName source) {
    List<String> lines = new ArrayList<>(List.of("Plan:"));
    if (!plan.specDiff().isEmpty()) {
      lines.add("  Set the volume to replicated in cluster.yml.");
    }
    lines.add("  Use the directory on " + source + " as the first copy.");
    lines.add(
        plan.restarts().isEmpty()
            ? "  No running container uses the volume, so nothing restarts."
            : "  Restart once: " + TerminalSanitizer.sanitize(String.join(", ", plan.restarts())));
    lines.add(
        plan.nodes().stream()
            .filter(node -> !node.equals(source))
            .map(NodeName::value)
            .collect(
                Collectors.joining(
                    ", ", "  Copy the files to ", ", and compare their checksums.")));
    lines.add("  Allow the services that are pinned to these files to run on any node.");
    if (!plan.localVolumes().isEmpty()) {
      lines.add("  Offer to make these block volumes: " + String.join(", ", plan.localVolumes()));
    }
    plan.directories().stream()
        .filter(
            directory -> !directory.node().equals(source) && directory.contents().mayHaveFiles())
        .forEach(directory ->
            lines.add(
                "  Keep the files of %s in %s. Services will no longer see them."
                    .formatted(directory.node(), directory.path())));
    return lines;
  }
}
