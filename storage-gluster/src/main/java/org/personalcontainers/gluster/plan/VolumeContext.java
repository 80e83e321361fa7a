package org.personalcontainers.gluster.plan;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** A volume's spec together with its observed state. */
record VolumeContext(PlanningInput input, PoolView pool, VolumeSpec spec) {
  /**
   * The directory that the agent always scans. Bricks under another root cannot hide data that is
   * stored here.
   */
  private static final HostPath DEFAULT_BRICK_ROOT = new HostPath("/gluster/volumes");

  PlanSubject subject() {
    return PlanSubject.Kind.VOLUME.named(spec.name());
  }

  Optional<GlusterVolume> observed() {
    return pool.volume(spec.name());
  }

  /** The state of a brick directory. */
  sealed interface DirectoryState {
    /** The directory cannot be inspected. */
    record Unknown(String reason) implements DirectoryState {}

    /** The disk that should be mounted there is not mounted, so its contents are unknown. */
    record DiskMissing(HostPath disk) implements DirectoryState {}

    /** Neither the marker nor the directory exists. */
    record Absent() implements DirectoryState {}

    /** The marker exists, and the directory is missing (incomplete) or unused (complete). */
    record Ready(boolean complete) implements DirectoryState {}

    /**
     * The marker and a volume-id xattr exist.
     *
     * @param intact whether everything else that Gluster needs to start the brick exists
     */
    record InUse(boolean intact) implements DirectoryState {}

    /** The directory has foreign content or does not have this cluster's marker. */
    record Foreign() implements DirectoryState {}
  }

  DirectoryState directoryAt(BrickLocation location) {
    return input
        .status(location.node())
        .map(status -> classify(status, location))
        .orElseGet(() -> new DirectoryState.Unknown(location.node() + " is unreachable"));
  }

  /**
   * A reachable node will soon report the directory, so it is worth waiting for. An unreachable
   * node may never report it.
   */
  boolean mayBeStale(BrickLocation location) {
    return switch (directoryAt(location)) {
      case DirectoryState.Foreign _ -> true;
      case DirectoryState.Unknown _ -> input.status(location.node()).isPresent();
      case DirectoryState.DiskMissing _,
          DirectoryState.Absent _,
          DirectoryState.Ready _,
          DirectoryState.InUse _ ->
          false;
    };
  }

  /** The marker proves that the disk is mounted, because it is written nowhere else. */
  private DirectoryState classify(NodeStatus status, BrickLocation location) {
    DirectoryState state =
        switch (status.bricks()) {
          case Fact.Unknown<SortedMap<VolumeName, BrickRootContent>>(String reason) ->
              new DirectoryState.Unknown(reason);
          case Fact.Known<SortedMap<VolumeName, BrickRootContent>>(var roots) ->
              classify(roots.get(spec.name()), location);
        };
    return hasMarker(location) ? state : unlessDiskMissing(status, location.path(), state);
  }

  private static DirectoryState unlessDiskMissing(
      NodeStatus status, HostPath path, DirectoryState otherwise) {
    return switch (status.host().flatMap(host -> host.missingDisk(path))) {
      case Fact.Unknown<Optional<HostPath>>(String reason) -> new DirectoryState.Unknown(reason);
      case Fact.Known<Optional<HostPath>>(var disk) ->
          disk.<DirectoryState>map(DirectoryState.DiskMissing::new).orElse(otherwise);
    };
  }

  /**
   * Returns the reason for a missing disk: the operator must mount it or remove its mount
   * configuration.
   */
  static Reason diskNotMounted(NodeName node, HostPath disk) {
    return new Reason.NeedsOperator(
        "the disk for " + disk + " on " + node + " is not mounted",
        "mount it with \"mount "
            + disk
            + "\"; if the disk is lost, either install a new disk or remove the old disk's"
            + " /etc/fstab line or mount unit");
  }

  void waitForDisk(PlanBuilder builder, NodeName node, HostPath disk) {
    builder.addWaiting(subject(), node, diskNotMounted(node, disk));
  }

  void createBrick(PlanBuilder builder, BrickLocation location) {
    builder.add(subject(), new StorageStep.CreateBrick(location.node(), spec.name(), location));
  }

  /** Returns why the node cannot create a brick there now. */
  Optional<Reason> creationBlocker(BrickLocation location) {
    return switch (directoryAt(location)) {
      case DirectoryState.Unknown(String reason) -> Optional.of(new Reason.Unknown(reason));
      case DirectoryState.DiskMissing(HostPath disk) ->
          Optional.of(diskNotMounted(location.node(), disk));
      case DirectoryState.Absent _,
          DirectoryState.Ready _,
          DirectoryState.InUse _,
          DirectoryState.Foreign _ ->
          Optional.empty();
    };
  }

  /**
   * The brick is empty because its volume-id xattr had not reached the disk when the power failed.
   */
  boolean isBlank(BrickLocation location) {
    return directoryAt(location) instanceof DirectoryState.Ready(boolean complete) && complete;
  }

  /** Returns the reason for a changed brick root of a local volume. */
  Reason rootMismatch(BrickLocation location) {
    return new Reason.NeedsOperator(
        "the volume's data is in %s, but cluster.yml specifies %s"
            .formatted(location.path(), spec.brickRoot()),
        "only replicated volumes can be moved; change the volume's bricks setting in cluster.yml back to its previous value");
  }

  private DirectoryState classify(@Nullable BrickRootContent root, BrickLocation location) {
    if (root == null) {
      return new DirectoryState.Absent();
    }
    BrickId marker = root.markers().get(location.number());
    BrickContent content = root.bricks().get(location.number());
    if (marker == null) {
      return content == null ? new DirectoryState.Absent() : new DirectoryState.Foreign();
    }
    if (!marker.equals(location.id())) {
      return new DirectoryState.Foreign();
    }
    return switch (content) {
      case null -> new DirectoryState.Ready(false);
      case BrickContent.Empty empty -> new DirectoryState.Ready(true);
      case BrickContent.Claimed claimed -> new DirectoryState.InUse(true);
      case BrickContent.Uninitialized(VolumeId id) ->
          isBrickOf(id, location)
              ? new DirectoryState.Ready(true)
              : new DirectoryState.InUse(false);
      case BrickContent.Foreign foreign -> new DirectoryState.Foreign();
    };
  }

  /** A directory that is not a recorded brick may be in the middle of being added to the volume. */
  private boolean isBrickOf(VolumeId id, BrickLocation location) {
    return input.ledger().volumes().get(spec.name()) instanceof VolumeRecord.Created created
        && created.id().equals(id)
        && created.bricks().contains(location);
  }

  /** Returns true until glusterd runs with the cluster's settings on every reachable member. */
  boolean isGlusterdRestartPending() {
    return pool.members().stream()
        .flatMap(member -> input.status(member).stream())
        .flatMap(status -> status.host().ifKnown().stream())
        .anyMatch(host -> host.glusterd() != HostStatus.GlusterdUnit.CONFIGURED);
  }

  boolean isCreation(Step step) {
    return step instanceof VolumeStep.CreateVolume create && create.volume().equals(spec.name());
  }

  /** Returns a matching step that is running on any node. */
  Optional<Step> runningStep(Predicate<Step> kind) {
    return input.observations().values().stream()
        .filter(Observation.Reachable.class::isInstance)
        .flatMap(observation -> ((Observation.Reachable) observation).jobs().stream())
        .map(AgentJob::step)
        .filter(kind)
        .findFirst();
  }

  boolean isAt(Brick brick, BrickLocation location) {
    PeerId host = input.ledger().peers().get(location.node());
    return brick.host().equals(host) && brick.path().equals(location.path());
  }

  /** Returns true if the location has its own marker, whatever the directory contains. */
  boolean hasMarker(BrickLocation location) {
    return input
        .known(location.node(), NodeStatus::bricks)
        .map(roots -> roots.get(spec.name()))
        .filter(root -> location.id().equals(root.markers().get(location.number())))
        .isPresent();
  }

  /** Finds data from another cluster that a new directory next to it would hide. */
  Optional<BrickLocation> findLeftover(NodeName node) {
    if (!spec.bricks().equals(DEFAULT_BRICK_ROOT)) {
      return Optional.empty();
    }
    return input.known(node, NodeStatus::bricks).stream()
        .flatMap(roots -> Stream.ofNullable(roots.get(spec.name())))
        .flatMap(root -> root.bricks().entrySet().stream())
        .filter(brick -> !brick.getValue().isBlank())
        .map(brick -> location(node, brick.getKey()))
        .filter(location -> !hasMarker(location))
        .findFirst();
  }

  /** Returns a brick number higher than any that was used or is present on these nodes. */
  int nextBrickNumber(Iterable<NodeName> nodes, int highestUsed) {
    int highest = highestUsed;
    for (NodeName node : nodes) {
      highest = Math.max(highest, highestOn(node));
    }
    return highest + 1;
  }

  private int highestOn(NodeName node) {
    return input
        .known(node, NodeStatus::bricks)
        .map(roots -> roots.get(spec.name()))
        .map(root -> Math.max(last(root.markers()), last(root.bricks())))
        .orElse(0);
  }

  private static int last(SortedMap<Integer, ?> numbered) {
    return numbered.isEmpty() ? 0 : numbered.lastKey();
  }

  BrickLocation location(NodeName node, int number) {
    String identity = input.ledger().cluster() + "/" + spec.name() + "/" + node + "/" + number;
    return new BrickLocation(node, spec.brickRoot(), number, new BrickId(identity));
  }
}
