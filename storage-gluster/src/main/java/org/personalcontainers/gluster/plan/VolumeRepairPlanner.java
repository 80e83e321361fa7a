package org.personalcontainers.gluster.plan;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Maintains an existing volume. The volume is never recreated, whatever is missing. An instance is
 * used for one pass.
 */
record VolumeRepairPlanner(
    VolumeContext context, VolumeRecord.Created created, PlanBuilder builder) {
  void plan() {
    Optional<GlusterVolume> actual = context.observed();
    if (actual.isEmpty()) {
      reportMissing();
    } else if (!actual.get().id().equals(created.id())) {
      builder.addWaiting(context.subject(), idMismatch(actual.get()));
    } else {
      maintain(actual.get());
    }
  }

  private void reportMissing() {
    if (context.pool().commandBlocker().isPresent() || !context.pool().allReportedVolumes()) {
      builder.addWaiting(context.subject(), unreported());
    } else {
      builder.addWaiting(context.subject(), missing());
    }
  }

  /**
   * While one member lacks the definition, the status query fails on all others. glusterd imports a
   * definition only when it connects to a peer.
   */
  private Reason unreported() {
    PoolView pool = context.pool();
    return new Reason.Unknown(
        pool.members().stream()
            .filter(member ->
                pool.connected(member) > 0
                    && context.input().known(member, NodeStatus::volumes).isPresent()
                    && pool.volume(member, context.spec().name()).isEmpty())
            .findFirst()
            .map(
                "glusterd on %s lacks the volume's definition; if this persists, reboot that node"
                    ::formatted)
            .orElse("the Gluster pool has not reported its volumes"));
  }

  private Reason missing() {
    VolumeName name = context.spec().name();
    if (context.input().ledger().operations().isPartlyDeleted(name)) {
      return new Reason.NeedsOperator(
          "the deletion of the volume did not finish, so its files may be partly deleted",
          "copy the files that you need from the brick directories; then remove the volume from cluster.yml and run: pcctl volume rm "
              + name);
    }
    return new Reason.NeedsOperator(
        "the volume was created with ID "
            + created.id()
            + ", but Gluster no longer has its definition",
        "the files are still in the brick directories; back them up before you restore the volume's"
            + " definition in /var/lib/glusterd/vols");
  }

  private Reason idMismatch(GlusterVolume actual) {
    return new Reason.NeedsOperator(
        "the volume was created with ID " + created.id() + ", but now has ID " + actual.id(),
        "the volume was deleted and recreated manually; back up the brick directories of both"
            + " volumes, then decide which volume to keep");
  }

  private void maintain(GlusterVolume actual) {
    BrickSet bricks = new BrickSet(context, created, actual);
    created
        .replacement()
        .ifPresent(
            replacement -> new ReplaceBrickPlanner(bricks, builder).resume(replacement, actual));
    if (context.runningStep(context::isCreation).isEmpty()) {
      checkDisks(bricks);
    }
    planCommand(actual);
    if (bricks.isHealPaused()) {
      resumeHealing(bricks);
    }
  }

  /** Resumes healing if no brick was added. BrickChangePlanner resumes it for a new brick. */
  private void resumeHealing(BrickSet bricks) {
    if (bricks.hasNewBrick()) {
      builder.waitFor(context.subject(), "all mounts to use the new brick; healing is paused");
    } else if (bricks.confirmsNoChangeBy(created.bricks().getFirst().node())) {
      command(bricks::resumeHealing).ifPresent(this::addCommand);
    } else if (bricks.runningChange().isEmpty()) {
      builder.waitFor(
          context.subject(), "all Gluster nodes to report the same bricks; healing is paused");
    }
  }

  /**
   * Must not run during volume creation, because some nodes are observed before it and others after
   * it.
   */
  private void checkDisks(BrickSet bricks) {
    ReplaceBrickPlanner replacer = new ReplaceBrickPlanner(bricks, builder);
    for (BrickLocation location : created.bricks()) {
      // A node stops reporting an adopted brick as soon as it is removed from the volume.
      boolean justRemoved =
          location.adoptedPath().isPresent()
              && bricks.actual().bricks().stream()
                  .noneMatch(brick -> context.isAt(brick, location));
      if (!justRemoved
          && !replacer.isBeingReplaced(location)
          && !bricks.isDiscarded(location)
          && bricks.successor(location).isPresent()) {
        checkDisk(location);
        replacer.proposeIfNeeded(location);
      }
    }
  }

  /** A brick without its marker was lost with its disk. */
  private void checkDisk(BrickLocation location) {
    if (context.input().isRemoved(location.node()) || context.isBlank(location)) {
      return;
    }
    switch (context.directoryAt(location)) {
      case DirectoryState.InUse inUse -> {}
      case DirectoryState.Unknown(String reason) ->
          builder.addWaiting(context.subject(), location.node(), new Reason.Unknown(reason));
      case DirectoryState.DiskMissing(HostPath disk) -> {
        if (location.root().equals(context.spec().brickRoot())) {
          context.waitForDisk(builder, location.node(), disk);
        }
      }
      case DirectoryState.Absent _, DirectoryState.Ready _, DirectoryState.Foreign _ ->
          builder.addWaiting(
              context.subject(),
              location.node(),
              brickMissing(
                  location,
                  "mount its disk; if the disk is lost, approve the brick's replacement"));
    }
  }

  static Reason brickMissing(BrickLocation location, String remedy) {
    return new Reason.NeedsOperator(
        "brick " + location.path() + " on " + location.node() + " is missing", remedy);
  }

  /** Triggers a heal if files are pending and all bricks are online. */
  void heal() {
    context
        .observed()
        .filter(this::isRecorded)
        .filter(this::needsHealing)
        .flatMap(actual -> command(coordinator -> heal(coordinator, actual)))
        .ifPresent(this::addCommand);
  }

  /** Prefers the node with the outdated copies, because only it can restore their handles. */
  private StorageStep heal(NodeName coordinator, GlusterVolume actual) {
    PoolView pool = context.pool();
    NodeName node =
        pool.members().stream()
            .filter(it -> pool.view(it).map(GlusterPool::self).equals(actual.healTarget()))
            .filter(it -> pool.missingQuorum(it).isEmpty())
            .filter(it -> pool.volume(it, actual.name()).filter(this::isRecorded).isPresent())
            .findFirst()
            .orElse(coordinator);
    return new VolumeStep.HealVolume(node, actual.name(), actual.id());
  }

  private boolean isRecorded(GlusterVolume volume) {
    return volume.id().equals(created.id());
  }

  /** Options come first, because they control which nodes can mount the volume. */
  private void planCommand(GlusterVolume actual) {
    SortedMap<String, String> missing = missingOptions(actual);
    if (!missing.isEmpty()
        && !context.input().ledger().adoptedBricks().isEmpty()
        && context.isGlusterdRestartPending()) {
      // An adoption restarts every glusterd, which could leave the members with different options.
      builder.waitFor(context.subject(), "glusterd to be configured");
    } else if (!missing.isEmpty()) {
      command(coordinator ->
              new VolumeStep.SetVolumeOptions(coordinator, actual.name(), actual.id(), missing))
          .ifPresent(this::addCommand);
    } else {
      new VolumeStartPlanner(context, created, builder).plan(actual, this::addCommand);
    }
  }

  private Optional<StorageStep> command(Function<NodeName, StorageStep> step) {
    return context.pool().coordinator().map(step);
  }

  private void addCommand(StorageStep command) {
    Optional<String> blocker = context.pool().commandBlocker();
    if (blocker.isPresent()) {
      builder.waitFor(context.subject(), blocker.get());
    } else {
      builder.add(context.subject(), command);
    }
  }

  private SortedMap<String, String> missingOptions(GlusterVolume actual) {
    TreeMap<String, String> missing =
        new TreeMap<>(VolumeOptions.of(context.input(), context.spec().name()));
    missing.putAll(HealOptions.of(context.pool(), created, actual));
    missing.entrySet().removeAll(actual.options().entrySet());
    return missing;
  }

  /**
   * Returns true if all bricks are online and files are pending heal. Gluster can take minutes to
   * start healing by itself.
   */
  private boolean needsHealing(GlusterVolume actual) {
    return actual.pendingHeals() instanceof Fact.Known<Integer>(Integer pending)
        && pending > 0
        && !new BrickSet(context, created, actual).isHealPaused()
        && created.bricks().stream()
            .allMatch(location -> context.directoryAt(location) instanceof DirectoryState.InUse)
        && actual.allBricksOnline();
  }

  /**
   * Starts the volume, bricks and self-heal daemons that should be running. Gluster starts a volume
   * as a whole and sets the volume-id xattr on every brick, so a start would also serve a stale
   * brick that was restored from an old backup.
   */
  private record VolumeStartPlanner(
      VolumeContext context, VolumeRecord.Created created, PlanBuilder builder) {
    private static final Reason SELF_HEAL_DAEMON_DOWN =
        new Reason.NeedsOperator(
            "a Gluster self-heal daemon has stopped and is not restarted automatically, because that"
                + " could bring a brick with outdated data online",
            "run on the nodes with the other bricks: systemctl restart glusterd");

    /** A volume that was never started has no stale bricks. */
    void plan(GlusterVolume actual, Consumer<StorageStep> dispatch) {
      if (actual.state() != GlusterVolume.State.CREATED && mayServeStale(actual)) {
        startSafeBricks(actual, dispatch);
      } else if (actual.state() != GlusterVolume.State.STARTED
          || actual.hasSelfHealOffline()
          || actual.bricks().stream().anyMatch(this::canStart)) {
        context
            .pool()
            .coordinator()
            .map(coordinator -> new VolumeStep.StartVolume(coordinator, actual.name(), actual.id()))
            .ifPresent(dispatch);
      }
    }

    /** If all bricks were restored from a backup, none is newer than the others. */
    private boolean mayServeStale(GlusterVolume actual) {
      return actual.bricks().stream().anyMatch(this::mayBeStale)
          && !actual.bricks().stream()
              .allMatch(brick -> hasDirectoryState(brick, DirectoryState.Foreign.class));
    }

    private boolean mayBeStale(Brick brick) {
      return brick.state() == Brick.State.OFFLINE
          && created.bricks().stream()
              .anyMatch(location -> context.isAt(brick, location) && context.mayBeStale(location));
    }

    private void startSafeBricks(GlusterVolume actual, Consumer<StorageStep> dispatch) {
      if (actual.state() == GlusterVolume.State.STARTED) {
        startEach(actual, dispatch);
      } else {
        builder.addWaiting(context.subject(), staysStopped(actual));
      }
    }

    private Reason staysStopped(GlusterVolume actual) {
      return actual.bricks().stream()
              .anyMatch(brick -> hasDirectoryState(brick, DirectoryState.Foreign.class))
          ? new Reason.NeedsOperator(
              "the volume is stopped and cannot be started safely: the directory of a missing brick"
                  + " contains unrecognized, possibly outdated data",
              "move that brick's directory elsewhere; the volume then starts automatically")
          : new Reason.NeedsOperator(
              "the volume is stopped and cannot be started safely: a node cannot check its brick,"
                  + " which may contain outdated data",
              "check that node's disk or power the node off; the volume then starts automatically");
    }

    /**
     * Starts each brick by restarting glusterd on its node, which sets no xattrs and starts no
     * other node's bricks.
     */
    private void startEach(GlusterVolume actual, Consumer<StorageStep> dispatch) {
      for (BrickLocation location : created.bricks()) {
        if (actual.bricks().stream()
            .anyMatch(brick -> context.isAt(brick, location) && canStart(brick))) {
          dispatch.accept(new GlusterdStep.StartBrick(location.node(), actual.name(), actual.id()));
        }
      }
      if (actual.hasSelfHealOffline()) {
        builder.addWaiting(context.subject(), SELF_HEAL_DAEMON_DOWN);
      }
    }

    /** Returns true if the brick is offline, its node is reachable and its disk is mounted. */
    private boolean canStart(Brick brick) {
      return brick.state() == Brick.State.OFFLINE
          && hasDirectoryState(brick, DirectoryState.InUse.class);
    }

    private boolean hasDirectoryState(Brick brick, Class<? extends DirectoryState> kind) {
      return created.bricks().stream()
          .filter(location -> context.isAt(brick, location))
          .anyMatch(location -> kind.isInstance(context.directoryAt(location)));
    }
  }
}
