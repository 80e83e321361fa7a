package org.personalcontainers.gluster.host;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeFilePath;
import org.personalcontainers.gluster.brick.RawPaths;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.command.GlusterErrors;
import org.personalcontainers.gluster.command.GlusterReply;
import org.personalcontainers.gluster.command.GlusterVolumeInfo;
import org.personalcontainers.gluster.heal.HandleRestorer;
import org.personalcontainers.gluster.heal.HealPause;
import org.personalcontainers.gluster.heal.PendingHealLookup;

/** Operations that create and change volumes. */
final class VolumeOperations {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final GlusterCli gluster;
  private final CommandRunner runner;
  private final VolumeInspector inspector;
  private final GlusterdRestarter restarter;
  private final HostsFileCheck hostsFile;
  private final LocalBricks localBricks;
  private final PendingHealLookup pendingFiles;

  VolumeOperations(
      GlusterCli gluster,
      VolumeInspector inspector,
      GlusterdRestarter restarter,
      NodeName node,
      CommandRunner runner) {
    this.gluster = gluster;
    this.runner = runner;
    this.inspector = inspector;
    this.restarter = restarter;
    this.hostsFile = new HostsFileCheck(runner);
    this.localBricks = new LocalBricks(node, runner);
    this.pendingFiles = new PendingHealLookup(gluster, runner);
  }

  DaemonResult create(
      VolumeName volume,
      List<BrickLocation> locations,
      int arbiters,
      SortedMap<String, String> options) {
    Optional<DaemonResult> blocker = validate(options).or(() -> findBlocker(locations));
    return blocker.orElseGet(() ->
        setAfter(
            localBricks.syncAfter(runCreate(volume, locations, arbiters), locations),
            volume,
            options));
  }

  /** Forced, because an interrupted attempt leaves a volume-id xattr on the directory. */
  DaemonResult createFromDirectory(VolumeName volume, BrickLocation directory) {
    return hostsFile
        .findBlocker(List.of(directory.node()))
        .orElseGet(() ->
            localBricks.syncAfter(
                gluster
                    .run(TIMEOUT, "volume", "create", volume.value(), brick(directory), "force")
                    .toResult(),
                List.of(directory)));
  }

  private Optional<DaemonResult> findBlocker(List<BrickLocation> locations) {
    return hostsFile
        .findBlocker(locations.stream().map(BrickLocation::node).toList())
        .or(() -> localBricks.findBlocker(locations));
  }

  /**
   * Without force, every node rejects a directory that has a volume-id xattr or is on the system
   * disk. A small machine has no other disk, so the command is forced if that is the only
   * complaint.
   */
  private DaemonResult runCreate(VolumeName volume, List<BrickLocation> locations, int arbiters) {
    List<String> command = createCommand(volume, locations, arbiters);
    return switch (gluster.run(TIMEOUT, command)) {
      case GlusterReply.Failure(int errno, String text)
          when GlusterErrors.isOnlyRootPartitionWarning(text) ->
          gluster
              .run(TIMEOUT, Stream.concat(command.stream(), Stream.of("force")).toList())
              .toResult();
      case GlusterReply reply -> reply.toResult();
    };
  }

  private static List<String> createCommand(
      VolumeName volume, List<BrickLocation> locations, int arbiters) {
    List<String> command = new ArrayList<>(List.of("volume", "create", volume.value()));
    if (locations.size() > 1) {
      command.addAll(List.of("replica", Integer.toString(locations.size())));
    }
    if (arbiters > 0) {
      command.addAll(List.of("arbiter", Integer.toString(arbiters)));
    }
    locations.forEach(location -> command.add(brick(location)));
    return command;
  }

  private static String brick(BrickLocation location) {
    return location.node() + ":" + location.path();
  }

  private DaemonResult setAfter(
      DaemonResult result, VolumeName volume, SortedMap<String, String> options) {
    boolean skipOptions = options.isEmpty() || !(result instanceof DaemonResult.Done);
    return skipOptions ? result : afterCreate(setAll(volume, options));
  }

  /** If setting the options fails, the creation is incomplete but has had an effect. */
  private static DaemonResult afterCreate(DaemonResult setResult) {
    return switch (setResult) {
      case DaemonResult.Done done -> done;
      case DaemonResult.Indeterminate indeterminate -> indeterminate;
      case DaemonResult.Rejected(String reason) -> optionsNotSet(reason);
      case DaemonResult.Busy(String reason) -> optionsNotSet(reason);
      case DaemonResult.Outdated(String reason) -> optionsNotSet(reason);
    };
  }

  private static DaemonResult optionsNotSet(String reason) {
    return new DaemonResult.Indeterminate(
        "the volume was created, but setting its options failed: " + reason);
  }

  DaemonResult stop(VolumeName volume) {
    return gluster.run(TIMEOUT, "volume", "stop", volume.value()).toResult();
  }

  /** Gluster rejects this for a started volume. */
  DaemonResult delete(VolumeName volume) {
    return gluster.run(TIMEOUT, "volume", "delete", volume.value()).toResult();
  }

  /**
   * Skips options that are already set. Every change increments the volume's version, and after a
   * partition the higher version wins.
   */
  DaemonResult set(VolumeName volume, SortedMap<String, String> options) {
    Optional<DaemonResult> invalid = validate(options);
    return invalid.orElseGet(
        () -> areOptionsSet(volume, options) ? new DaemonResult.Done() : setAll(volume, options));
  }

  private boolean areOptionsSet(VolumeName volume, SortedMap<String, String> options) {
    return switch (inspector.infos()) {
      case Fact.Known<List<GlusterVolumeInfo>>(List<GlusterVolumeInfo> infos) ->
          infos.stream()
              .filter(info -> info.name().equals(volume))
              .anyMatch(info -> info.options().entrySet().containsAll(options.entrySet()));
      case Fact.Unknown<List<GlusterVolumeInfo>> unknown -> false;
    };
  }

  private DaemonResult setAll(VolumeName volume, SortedMap<String, String> options) {
    List<String> command = new ArrayList<>(List.of("volume", "set", volume.value()));
    options.forEach((name, value) -> command.addAll(List.of(name, value)));
    return gluster.run(TIMEOUT, command).toResult();
  }

  /** The CLI would parse such a token as one of its own flags. */
  private static Optional<DaemonResult> validate(SortedMap<String, String> options) {
    return options.entrySet().stream()
        .flatMap(option -> Stream.of(option.getKey(), option.getValue()))
        .filter(token -> token.startsWith("-") || token.isBlank())
        .findFirst()
        .map(token ->
            new DaemonResult.Rejected("invalid volume option name or value \"" + token + "\""));
  }

  DaemonResult start(VolumeName volume) {
    return recordSelfHealStart(
        volume, gluster.run(TIMEOUT, "volume", "start", volume.value(), "force").toResult());
  }

  /** The command also restarts the volume's self-heal daemons, without waiting for them. */
  private DaemonResult recordSelfHealStart(VolumeName volume, DaemonResult result) {
    if (result instanceof DaemonResult.Done) {
      inspector.recordSelfHealStart(volume);
    }
    return result;
  }

  /**
   * Healing need not pause: the new brick gets the ID of the old one, for which outdated mounts
   * keep recording the missed writes.
   */
  DaemonResult replace(
      VolumeName volume, String oldHost, BrickLocation old, BrickLocation replacement) {
    List<String> command =
        List.of(
            "volume",
            "replace-brick",
            volume.value(),
            oldHost + ":" + old.path(),
            brick(replacement),
            "commit",
            "force");
    return attach(List.of(replacement), () -> changeBricks(volume, command));
  }

  DaemonResult addBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, int arbiters) {
    List<String> command = resizeCommand("add-brick", volume, bricks, Map.of(), replicas, arbiters);
    HealPause pause = new HealPause(gluster, runner, volume);
    return attach(
        bricks,
        () -> pause.pauseAnd(replicas - bricks.size(), () -> changeBricks(volume, command)));
  }

  DaemonResult removeBricks(
      VolumeName volume, List<BrickLocation> bricks, int replicas, Map<NodeName, String> hosts) {
    return changeBricks(volume, resizeCommand("remove-brick", volume, bricks, hosts, replicas, 0));
  }

  /** Without force, Gluster rejects the system disk and a second brick on the same node. */
  private static List<String> resizeCommand(
      String verb,
      VolumeName volume,
      List<BrickLocation> bricks,
      Map<NodeName, String> hosts,
      int replicas,
      int arbiters) {
    List<String> command =
        new ArrayList<>(
            List.of("volume", verb, volume.value(), "replica", Integer.toString(replicas)));
    if (arbiters > 0) {
      command.addAll(List.of("arbiter", Integer.toString(arbiters)));
    }
    for (BrickLocation brick : bricks) {
      command.add(hosts.getOrDefault(brick.node(), brick.node().value()) + ":" + brick.path());
    }
    command.add("force");
    return command;
  }

  private DaemonResult attach(List<BrickLocation> bricks, Supplier<DaemonResult> change) {
    return findBlocker(bricks).orElseGet(() -> localBricks.syncAfter(change.get(), bricks));
  }

  /**
   * If the commit fails locally, only the local glusterd has the change, and its next command would
   * make that permanent. A restart makes it reload the volume from its peers.
   */
  private DaemonResult changeBricks(VolumeName volume, List<String> command) {
    GlusterReply reply = gluster.run(TIMEOUT, command);
    return reply instanceof GlusterReply.Failure(_, String text)
            && GlusterErrors.isLocalCommitFailure(text)
        ? restarter.restartAfter(List.of(), reply::toResult)
        : recordSelfHealStart(volume, reply.toResult());
  }

  DaemonResult heal(VolumeName volume) {
    return gluster.runPlain(TIMEOUT, "volume", "heal", volume.value());
  }

  /**
   * Looks up the files that Gluster cannot heal by itself, once the backlog is small enough to
   * list. Then restores their handles in this node's brick.
   */
  DaemonResult lookUpPendingFiles(VolumeName volume) {
    List<String> found = pendingFiles.lookUp(volume, inspector.canListPendingFiles(volume));
    if (!found.isEmpty()) {
      inspector.localBrick(volume).ifPresent(brick -> restoreHandles(brick, found));
    }
    return new DaemonResult.Done();
  }

  private void restoreHandles(Path brick, List<String> files) {
    HandleRestorer handles = new HandleRestorer(runner, brick, "restored-pending-handle");
    for (String file : files) {
      InvalidValueException.ifValid(() -> VolumeFilePath.of(file.getBytes(StandardCharsets.UTF_8)))
          .ifPresent(path -> handles.restore(brick.relativize(RawPaths.resolve(brick, path))));
    }
  }

  /**
   * Checks and syncs this node's brick directories. A forced Gluster command silently reuses a
   * directory on another node that already has a volume-id xattr, so each node checks its own.
   */
  private record LocalBricks(NodeName node, CommandRunner runner) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

    /** Returns a failure if one of the local directories cannot be used as a new brick. */
    Optional<DaemonResult> findBlocker(List<BrickLocation> locations) {
      return locations.stream()
          .filter(location -> location.node().equals(node))
          .flatMap(location -> findBlocker(location).stream())
          .findFirst();
    }

    /**
     * Syncs the volume-id xattrs to disk. Gluster does not, and a brick that loses its xattr in a
     * power cut never starts again.
     */
    DaemonResult syncAfter(DaemonResult result, List<BrickLocation> locations) {
      if (result instanceof DaemonResult.Done) {
        locations.stream()
            .filter(location -> location.node().equals(node))
            .forEach(location ->
                runner.run(SYNC_TIMEOUT, List.of("sync", "-f", location.path().value())));
      }
      return result;
    }

    private Optional<DaemonResult> findBlocker(BrickLocation location) {
      String path = location.path().value();
      List<String> find = List.of("find", path, "-maxdepth", "0", "-type", "d", "-empty");
      return switch (runner.run(TIMEOUT, find)) {
        case CommandRunner.Exited(int exit, String out, String err) ->
            out.strip().equals(path)
                ? Optional.empty()
                : Optional.of(
                    new DaemonResult.Rejected(
                        path
                            + " is not an empty directory"
                            + (err.isBlank() ? "" : ": " + err.strip())));
        case CommandRunner.Aborted(String reason) ->
            Optional.of(new DaemonResult.Indeterminate(reason));
        case CommandRunner.NotStarted(String reason) ->
            Optional.of(new DaemonResult.Indeterminate(reason));
      };
    }
  }
}
