package org.personalcontainers.cli.volume;

import java.util.Optional;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.storage.SplitBrainList;
import org.personalcontainers.core.api.storage.SplitBrainResolution;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.VolumeFilePath;

/** {@code pcctl volume resolve}. */
final class VolumeResolveCommand {
  private static final String ALL = "--all";
  private static final String KEEP = "--keep";

  private VolumeResolveCommand() {}

  static CliCommand command() {
    return CliCommand.of("pcctl volume resolve NAME [PATH | --all] [--keep VERSION] [OPTIONS]")
        .description(
            """
            A file is in split-brain if the bricks have conflicting versions of it. Without --keep,
            the command lists these files. All bricks must be online.

            With --keep, the command asks for an approval. Each node then saves its other versions
            next to its brick, before they are overwritten. With --all, files for which the rule
            selects no version are skipped, and the exit code is 5.

            For a block volume, it shows what "pcctl volume verify" has found. With --keep NODE, it
            stops the stack, saves the shards that differ, and replaces them with that node's copy.
            """)
        .examples(
            "pcctl volume resolve docker",
            "pcctl volume resolve docker /config/app.yml --keep pi2",
            "pcctl volume resolve docker --all --keep newest --dry-run",
            "pcctl volume resolve gitea_data --keep pi1")
        .flag("Resolve all files in split-brain", ALL)
        .option("VERSION", "Version to keep: newest, largest or a node name", KEEP)
        .add(CliOptions.yes(), CliOptions.dryRun())
        .add(OutputFormat.option(), EndpointResolver.option())
        .argument("NAME", "Volume name")
        .optionalArgument("PATH", "Path within the volume, as it is listed")
        .runs(VolumeResolveCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    Optional<VolumeList.NamedVolume> block =
        cli.hasArgument(1) || cli.isSet(ALL)
            ? Optional.empty()
            : VolumeVerifyCommand.find(cli, cli.argument(0));
    if (block.isPresent()) {
      return cli.isSet(KEEP)
          ? VolumeVerifyCommand.resolve(
              cli, block.get(), CliOptions.parse(cli.option(KEEP, ""), NodeName::new))
          : VolumeVerifyCommand.showDifference(cli, block.get());
    }
    VolumeName volume = VolumeCommands.volumeName(cli);
    Optional<VolumeFilePath> path;
    Optional<SplitBrainResolution.Request> request;
    try {
      path = cli.findArgument(1).map(VolumeFilePath::new);
      request =
          cli.isSet(KEEP) ? Optional.of(request(path, cli.option(KEEP, ""))) : Optional.empty();
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
    if (request.isPresent() && path.isPresent() == cli.isSet(ALL)) {
      throw CliException.invalidInput(
          "--keep needs either a path or --all\nTo list the files, run: pcctl volume resolve "
              + volume);
    }
    if (request.isPresent()) {
      return resolve(
          StorageApi.RESOLVE_SPLIT_BRAIN.call(request.get()).with(ApiParameters.VOLUME, volume),
          cli);
    }
    SplitBrainList all = cli.send(StorageApi.LIST_SPLIT_BRAIN.with(ApiParameters.VOLUME, volume));
    SplitBrainList list =
        new SplitBrainList(
            all.files().stream()
                .filter(file -> path.stream().allMatch(file.path()::equals))
                .toList(),
            all.complete());
    cli.print(list, SplitBrainTables.of(volume, list));
    if (!list.complete()) {
      cli.warn(
          "there are too many files to check them all\nList them again after resolving these, or when fewer files are pending heal.");
    }
    return ExitCode.SUCCESS;
  }

  private static SplitBrainResolution.Request request(Optional<VolumeFilePath> path, String keep) {
    return switch (keep) {
      case "newest" ->
          new SplitBrainResolution.Request(
              path, SplitBrainResolution.Keep.NEWEST, Optional.empty());
      case "largest" ->
          new SplitBrainResolution.Request(
              path, SplitBrainResolution.Keep.LARGEST, Optional.empty());
      default ->
          new SplitBrainResolution.Request(
              path, SplitBrainResolution.Keep.NODE, Optional.of(new NodeName(keep)));
    };
  }

  private static ExitCode resolve(
      ApiCall<SplitBrainResolution.Request, SplitBrainResolution> call, Invocation cli) {
    OperationWatcher watcher = new OperationWatcher(cli);
    boolean dryRun = cli.isDryRun();
    SplitBrainResolution started = cli.sendOrPreview(call);
    if (cli.printsTables()) {
      print(started, cli);
    }
    started
        .skipped()
        .forEach(file ->
            cli.warn("skipping " + file.path() + ": " + file.reason() + "\n" + file.remedy()));
    if (started.remaining() > 0) {
      cli.warn(
          VolumeCommands.files(started.remaining())
              + " did not fit into this operation\nRun the command again afterwards.");
    }
    ExitCode code = ExitCode.SUCCESS;
    if (!cli.printsTables()) {
      OperationList.Item last =
          dryRun ? started.operation() : watcher.follow(started.operation().id());
      print(
          new SplitBrainResolution(
              started.kept(), started.savedIn(), started.skipped(), started.remaining(), last),
          cli);
      code = dryRun ? code : OperationWatcher.exitCode(last);
    } else if (dryRun) {
      cli.out().print("Dry run: nothing was changed.\n");
    } else {
      code = watcher.watch(started.operation().id());
    }
    boolean partial = !started.skipped().isEmpty() || started.remaining() > 0;
    return code == ExitCode.SUCCESS && partial && !dryRun ? ExitCode.PARTLY_DONE : code;
  }

  private static void print(SplitBrainResolution resolution, Invocation cli) {
    cli.print(resolution, SplitBrainTables.of(resolution));
  }
}
