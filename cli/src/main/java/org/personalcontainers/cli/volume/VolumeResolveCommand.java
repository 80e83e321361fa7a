package org.personalcontainers.cli.volume;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.OperationList;
import org.personalcontainers.core.api.SplitBrainList;
import org.personalcontainers.core.api.SplitBrainResolution;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.VolumeFilePath;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl volume resolve}. */
final class VolumeResolveCommand implements CliCommand {
  private static final String ALL = "--all";
  private static final String KEEP = "--keep";

  @Override
  public CommandSpec spec() {
    return HelpPage.of(
            "pcctl volume resolve NAME [PATH | --all] [--keep VERSION] [OPTIONS]",
            List.of(
                "A file is in split-brain if the bricks have conflicting versions of it. Without",
                "--keep, the command lists these files. All bricks must be online.",
                "",
                "With --keep, the command asks for an approval. Each node then saves its other versions",
                "next to its brick, before they are overwritten. With --all, files for which the rule",
                "selects no version are skipped, and the exit code is 5."),
            List.of(
                "pcctl volume resolve docker",
                "pcctl volume resolve docker /config/app.yml --keep pi2",
                "pcctl volume resolve docker --all --keep newest --dry-run"))
        .addOption(CliOptions.flag("Resolve all files in split-brain", ALL))
        .addOption(
            CliOptions.value("VERSION", "Version to keep: newest, largest or a node name", KEEP))
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option())
        .addPositional(CliOptions.positional(0, "1", "NAME", "Volume name"))
        .addPositional(
            CliOptions.positional(1, "0..1", "PATH", "Path within the volume, as it is listed"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    VolumeName volume = VolumeCommands.volumeName(args);
    Optional<VolumeFilePath> path;
    Optional<SplitBrainResolution.Request> request;
    try {
      path =
          Optional.ofNullable(args.<String>matchedPositionalValue(1, null))
              .map(VolumeFilePath::new);
      request =
          CliOptions.isSet(args, KEEP)
              ? Optional.of(request(path, args.matchedOptionValue(KEEP, "")))
              : Optional.empty();
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(String.valueOf(invalid.getMessage()));
    }
    if (request.isPresent() && path.isPresent() == CliOptions.isSet(args, ALL)) {
      throw CliException.invalidInput(
          "--keep needs either a path or --all\nTo list the files, run: pcctl volume resolve "
              + volume);
    }
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      if (request.isPresent()) {
        return resolve(
            ApiEndpoints.RESOLVE_SPLIT_BRAIN.call(request.get()).with(ApiParameters.VOLUME, volume),
            new OperationWatcher(client, args, console));
      }
      SplitBrainList all =
          client.send(ApiEndpoints.LIST_SPLIT_BRAIN.with(ApiParameters.VOLUME, volume));
      SplitBrainList list =
          new SplitBrainList(
              all.files().stream()
                  .filter(file -> path.stream().allMatch(file.path()::equals))
                  .toList(),
              all.complete());
      new ResponseOutput<>(
              JsonCodec.large(SplitBrainList.class), list, SplitBrainTables.of(volume, list))
          .print(console.out(), OutputFormat.of(args));
      if (!list.complete()) {
        console.warn(
            "there are too many files to check them all\nList them again after resolving these, or when fewer files are pending heal.");
      }
      return ExitCode.SUCCESS;
    }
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
      ApiCall<SplitBrainResolution.Request, SplitBrainResolution> call, OperationWatcher watcher) {
    CliConsole console = watcher.console();
    OutputFormat format = OutputFormat.of(watcher.args());
    boolean dryRun = CliOptions.isSet(watcher.args(), CliOptions.DRY_RUN);
    SplitBrainResolution started = watcher.client().send(dryRun ? call.dryRun() : call);
    if (format == OutputFormat.TABLE) {
      print(started, console, format);
    }
    started
        .skipped()
        .forEach(
            file ->
                console.warn(
                    "skipping " + file.path() + ": " + file.reason() + "\n" + file.remedy()));
    if (started.remaining() > 0) {
      console.warn(
          VolumeCommands.files(started.remaining())
              + " did not fit into this operation\nRun the command again afterwards.");
    }
    ExitCode code = ExitCode.SUCCESS;
    if (format != OutputFormat.TABLE) {
      OperationList.Item last =
          dryRun ? started.operation() : watcher.follow(started.operation().id());
      print(
          new SplitBrainResolution(
              started.kept(), started.savedIn(), started.skipped(), started.remaining(), last),
          console,
          format);
      code = dryRun ? code : OperationWatcher.exitCode(last);
    } else if (dryRun) {
      console.out().print("Dry run: nothing was changed.\n");
    } else {
      code = watcher.watch(started.operation().id());
    }
    boolean partial = !started.skipped().isEmpty() || started.remaining() > 0;
    return code == ExitCode.SUCCESS && partial && !dryRun ? ExitCode.PARTLY_DONE : code;
  }

  private static void print(
      SplitBrainResolution resolution, CliConsole console, OutputFormat format) {
    new ResponseOutput<>(
            JsonCodec.large(SplitBrainResolution.class),
            resolution,
            SplitBrainTables.of(resolution))
        .print(console.out(), format);
  }
}
