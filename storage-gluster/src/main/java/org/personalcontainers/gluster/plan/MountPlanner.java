package org.personalcontainers.gluster.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.DeferredChange.Reason.Prerequisite;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Mounts a volume on every node and creates its directory tree. An instance is used for one pass.
 */
record MountPlanner(PlanningInput input, PlanBuilder builder) {
  /**
   * Mounts a replicated volume on every node once it is running. One node creates the directory
   * tree.
   *
   * @param excluded the nodes whose mounts an operation is changing
   */
  void plan(VolumeContext context, Set<NodeName> excluded) {
    if (!(input.ledger().volumes().get(context.spec().name())
        instanceof VolumeRecord.Created created)) {
      return;
    }
    Optional<Reason> volumeBlocker = findBlocker(context, created);
    // The mount keeps its servers, so those of a volume that is being replicated include the future
    // bricks.
    List<NodeName> servers =
        input.ledger().unfinishedReplication(context.spec().name()).isPresent()
            ? BrickNodeSelector.of(input, context.spec())
            : created.bricks().stream().map(BrickLocation::node).toList();
    MountPrerequisites prerequisites = new MountPrerequisites(context, servers);
    Function<NodeStatus, Optional<Reason>> blocker =
        status -> volumeBlocker.or(() -> prerequisites.findBlocker(status));
    MountStatus.Source source = new MountStatus.Source.Volume(context.spec().name());
    SortedMap<NodeName, MountState> mounted = new TreeMap<>();
    for (NodeName node : input.spec().nodes().keySet()) {
      input
          .status(node)
          .filter(_ -> !excluded.contains(node))
          .map(status -> mount(status, context.spec(), source, servers, blocker))
          .ifPresent(state -> mounted.put(node, state));
    }
    new AdoptedMountPlanner(context, builder).plan(servers);
    if (!mounted.containsValue(MountState.READY)) {
      chooseTreeCreator(mounted).ifPresent(node -> createTree(node, context.spec()));
    }
  }

  /**
   * Chooses the node that creates the tree. It is needed only if no node sees the complete tree;
   * otherwise the others will see it shortly.
   */
  private Optional<NodeName> chooseTreeCreator(SortedMap<NodeName, MountState> mounted) {
    return mounted.keySet().stream()
        .filter(node -> mounted.get(node) == MountState.TREE_MISSING)
        .min(Comparator.comparing(this::isMounting));
  }

  /** A node whose mount step is still running cannot run another step on that mount. */
  private boolean isMounting(NodeName node) {
    return input.observations().get(node) instanceof Observation.Reachable(var status, var jobs)
        && jobs.stream().anyMatch(job -> job.step() instanceof MountStep.MountVolume);
  }

  /** Without a majority of bricks a mount hangs. It recovers by itself when the bricks return. */
  static Optional<Reason> findBlocker(VolumeContext context, VolumeRecord.Created created) {
    Optional<GlusterVolume> actual =
        context.observed().filter(volume -> volume.id().equals(created.id()));
    if (actual.isEmpty() || actual.get().state() != GlusterVolume.State.STARTED) {
      return Optional.of(new Prerequisite("the volume to be started"));
    }
    List<Brick> bricks = actual.get().bricks();
    long serving = bricks.stream().filter(brick -> isServing(context, created, brick)).count();
    String message =
        "a majority of the volume's bricks: only %s of %s are online with their disk mounted"
            .formatted(serving, bricks.size());
    return serving > bricks.size() / 2 ? Optional.empty() : Optional.of(new Prerequisite(message));
  }

  /**
   * A brick process can outlive its disk, so a brick whose directory is known to be missing does
   * not count.
   */
  private static boolean isServing(
      VolumeContext context, VolumeRecord.Created created, Brick brick) {
    return brick.isOnline()
        && created.bricks().stream()
            .filter(location -> context.isAt(brick, location))
            .map(context::directoryAt)
            .allMatch(state ->
                state instanceof DirectoryState.InUse || state instanceof DirectoryState.Unknown);
  }

  /** Mounts a local volume. Each node has its own directory tree. */
  void planLocal(NodeStatus status, VolumeSpec volume, HostPath directory) {
    MountStatus.Source source = new MountStatus.Source.Directory(directory);
    if (mount(status, volume, source, List.of(), _ -> Optional.empty())
        == MountState.TREE_MISSING) {
      createTree(status.node(), volume);
    }
  }

  private enum MountState {
    READY,
    TREE_MISSING,
    NOT_MOUNTED
  }

  private MountState mount(
      NodeStatus status,
      VolumeSpec volume,
      MountStatus.Source source,
      List<NodeName> servers,
      Function<NodeStatus, Optional<Reason>> blocker) {
    PlanSubject subject = PlanSubject.Kind.MOUNT.named(volume.name());
    return switch (status.mounts()) {
      case Fact.Unknown<SortedMap<HostPath, MountStatus>>(String reason) -> {
        builder.addWaiting(subject, status.node(), new Reason.Unknown(reason));
        yield MountState.NOT_MOUNTED;
      }
      case Fact.Known<SortedMap<HostPath, MountStatus>>(var mounts) -> {
        reportOtherMounts(status.node(), volume, source, mounts);
        MountStatus actual = mounts.get(volume.mount());
        if (actual != null && actual.source().equals(source) && actual.isResponsive()) {
          yield treeState(actual, volume);
        }
        Optional<Reason> reason =
            blocker
                .apply(status)
                .or(() ->
                    Optional.ofNullable(actual).flatMap(mount -> awaitRecovery(volume, mount)));
        if (actual != null && !actual.source().equals(source)) {
          builder.addWaiting(subject, status.node(), occupied(volume, actual));
        } else if (reason.isPresent()) {
          builder.addWaiting(subject, status.node(), reason.get());
        } else {
          builder.add(
              subject,
              new MountStep.MountVolume(
                  status.node(), volume.name(), volume.mount(), source, servers));
        }
        yield MountState.NOT_MOUNTED;
      }
    };
  }

  /**
   * The disk came back after the operator approved a replacement directory. Its data may still be
   * needed.
   */
  private static Reason replacedDirectoryMounted(VolumeSpec volume, HostPath directory) {
    return new Reason.NeedsOperator(
        "directory %s was replaced after it went missing, but has reappeared and is mounted at %s"
            .formatted(directory, volume.mount()),
        "you can copy its data to the new directory later; to unmount the old directory, stop the"
            + " services that use it and run on that node: "
            + unmountCommand(volume.mount()));
  }

  /** Docker depends on the mount unit and would start it again if it were only disabled. */
  private static String unmountCommand(HostPath mountPoint) {
    return "u=$(systemd-escape -p --suffix=mount "
        + mountPoint
        + "); systemctl disable --now \"$u\"; rm \"/etc/systemd/system/$u\";"
        + " systemctl daemon-reload";
  }

  /** A previous mount point stays mounted, because it can still be in use. */
  private void reportOtherMounts(
      NodeName node,
      VolumeSpec volume,
      MountStatus.Source source,
      SortedMap<HostPath, MountStatus> mounts) {
    mounts.forEach((mountPoint, mount) -> {
      if (mount.source().equals(source) && !mountPoint.equals(volume.mount())) {
        builder.addWaiting(
            PlanSubject.Kind.MOUNT.named(volume.name()),
            node,
            mountedElsewhere(volume, mountPoint));
      }
    });
  }

  private static Reason mountedElsewhere(VolumeSpec volume, HostPath mountPoint) {
    return new Reason.NeedsOperator(
        "the volume is also mounted at %s, but cluster.yml specifies %s"
            .formatted(mountPoint, volume.mount()),
        "set mount back to %s in cluster.yml, or move the services that use it and run on that node: %s"
            .formatted(mountPoint, unmountCommand(mountPoint)));
  }

  /** Replacing a mount that can recover would take the volume away from running containers. */
  private static Optional<Reason> awaitRecovery(VolumeSpec volume, MountStatus mount) {
    return switch (mount.health()) {
      case SLOW ->
          Optional.of(new Prerequisite("the slow mount at " + volume.mount() + " to respond"));
      case DISCONNECTED ->
          Optional.of(
              new Prerequisite("the mount at " + volume.mount() + " to reconnect to its bricks"));
      case RESPONSIVE, DEAD -> Optional.empty();
    };
  }

  private static MountState treeState(MountStatus actual, VolumeSpec volume) {
    boolean needsTree = volume.tree() != VolumeSpec.Layout.NONE;
    return needsTree && actual.tree() == MountStatus.Tree.INCOMPLETE
        ? MountState.TREE_MISSING
        : MountState.READY;
  }

  private void createTree(NodeName node, VolumeSpec volume) {
    builder.add(
        PlanSubject.Kind.DIRECTORY_TREE.named(volume.name()),
        new MountStep.CreateDirectories(node, volume.name(), volume.mount(), volume.tree()));
  }

  private static Reason occupied(VolumeSpec volume, MountStatus actual) {
    if (actual.source() instanceof MountStatus.Source.Directory(HostPath directory)
        && directory.isWithin(volume.brickRoot())) {
      return replacedDirectoryMounted(volume, directory);
    }
    return new Reason.NeedsOperator(
        "another file system is mounted at " + volume.mount() + ": " + describe(actual.source()),
        "unmount it, or set another mount point in cluster.yml");
  }

  private static String describe(MountStatus.Source source) {
    return switch (source) {
      case MountStatus.Source.Volume volume -> "volume " + volume.name();
      case MountStatus.Source.Directory directory -> "directory " + directory.path();
      case MountStatus.Source.Other other -> other.description();
    };
  }

  /** Takes over the mounts of a volume that were made by hand. */
  private record AdoptedMountPlanner(VolumeContext context, PlanBuilder builder) {
    void plan(List<NodeName> servers) {
      VolumeName volume = context.spec().name();
      HostPath path = context.spec().mount();
      var source = new MountStatus.Source.Volume(volume);
      PlanningInput input = context.input();
      for (NodeName node : input.spec().nodes().keySet()) {
        var mount = input.known(node, NodeStatus::mounts).map(all -> all.get(path)).orElse(null);
        if (mount != null && mount.source().equals(source) && mount.isResponsive()) {
          switch (mount.adoption().orElse(null)) {
            case null -> {}
            case UNMANAGED ->
                builder.add(
                    context.subject(), new MountStep.AdoptMount(node, volume, path, servers));
            case UNIT_INSTALLED -> complete(new MountStep.CompleteAdoption(node, volume, path));
          }
        }
      }
    }

    /** The safety check runs only after the approval, so that writes do not block an idle plan. */
    private void complete(StorageStep step) {
      Ledger ledger = context.input().ledger();
      if (ledger.approvals().contains(ApprovalIds.idFor(step, ledger.revision()))
          && !canRestartBrick()) {
        var reason = new DeferredChange.Reason.Prerequisite("all bricks to be online and healed");
        builder.addWaiting(context.subject(), step.node(), reason);
      } else {
        builder.add(context.subject(), step);
      }
    }

    /** Asks every member, because only one may have seen yet that its brick has just stopped. */
    private boolean canRestartBrick() {
      return !context.isGlusterdRestartPending()
          && context.pool().members().stream()
              .map(member -> context.pool().volume(member, context.spec().name()).orElse(null))
              .allMatch(volume -> volume != null && volume.isHealed() && volume.allBricksOnline());
    }
  }
}
