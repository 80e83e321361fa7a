package org.personalcontainers.cli.volume;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.CopyDifference;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;

/** {@code pcctl volume verify}, and the repair of what it finds. */
final class VolumeVerifyCommand {
  private VolumeVerifyCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl volume verify [NAME] [OPTIONS]")
        .description(
"""
Compares the contents of all copies of a block volume while its services run, and
names the shards that differ. It changes nothing; the exit code is 1 if they differ.
The cluster also does this monthly, and after a power cut of all nodes.
""")
        .examples("pcctl volume verify", "pcctl volume verify gitea_data")
        .add(CliOptions.dryRun())
        .add(OutputFormat.option(), EndpointResolver.option())
        .optionalArgument("NAME", "Block volume name (default: all)")
        .runs(VolumeVerifyCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    var call =
        cli.hasArgument(0)
            ? StorageApi.VERIFY_BLOCK_VOLUMES.with(
                ApiParameters.BLOCK_VOLUME, CliOptions.parse(cli.argument(0), BlockVolumeName::new))
            : StorageApi.VERIFY_BLOCK_VOLUMES.call();
    return cli.isDryRun()
        ? preview(cli, cli.send(call.dryRun()))
        : new OperationWatcher(cli).watch(cli.send(call).id());
  }

  private static ExitCode preview(Invocation cli, OperationList.Item operation) {
    return cli.print(operation, TextTable.ofRow("Would " + operation.description() + "."));
  }

  /** Returns the block volume of this name. */
  static Optional<VolumeList.NamedVolume> find(Invocation cli, String name) {
    return cli
        .send(StorageApi.LIST_VOLUMES.with(ApiParameters.NAMED_VOLUMES, true))
        .named()
        .stream()
        .filter(it -> it.kind() == StorageKind.BLOCK && it.name().equals(name))
        .findFirst();
  }

  static ExitCode showDifference(Invocation cli, VolumeList.NamedVolume volume) {
    String text =
        volume
            .difference()
            .map(difference ->
"""
The copies of volume %1$s differ %2$s.
If only one node is named, the others agree. To keep the copy of a node, run: pcctl volume resolve %1$s --keep NODE\
"""
                    .formatted(volume.name(), difference.description()))
            .orElse(
                "No difference between the copies is known. To compare them, run: pcctl volume verify "
                    + volume.name());
    return cli.print(volume, new TextTable(text.lines().map(List::of).toList()));
  }

  static ExitCode resolve(Invocation cli, VolumeList.NamedVolume volume, NodeName keep) {
    var call =
        StorageApi.RESOLVE_BLOCK_VOLUME
            .call(new CopyDifference.Resolution(keep))
            .with(ApiParameters.BLOCK_VOLUME, new BlockVolumeName(volume.name()));
    OperationList.Item preview = cli.send(call.dryRun());
    if (cli.isDryRun()) {
      return preview(cli, preview);
    }
    if (volume.difference().filter(it -> it.nodes().equals(Set.of(keep))).isPresent()) {
      cli.warn("the other nodes agree with each other, and only the copy on " + keep + " differs");
    }
    cli.warn(
        "this will stop stack %s, save the shards that differ, and %s"
            .formatted(volume.stack().orElse(""), preview.description()));
    return cli.confirm("Repair volume " + volume.name() + "?")
        ? new OperationWatcher(cli).watch(cli.send(call).id())
        : ExitCode.FAILURE;
  }
}
