package org.personalcontainers.core.api;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Fact;

/**
 * The volumes in the cluster spec.
 *
 * @param named the named Docker volumes on the nodes; empty unless they were requested
 */
public record VolumeList(List<Volume> volumes, List<NamedVolume> named) {
  public VolumeList {
    volumes = List.copyOf(volumes);
    named = List.copyOf(named);
  }

  /**
   * A named Docker volume on one node.
   *
   * @param stack the stack that created it or is pinned to it
   * @param sizeBytes empty if Docker did not report it in time
   */
  public record NamedVolume(
      String name,
      NodeName node,
      Optional<String> stack,
      Optional<Long> sizeBytes,
      NamedState state) {}

  /** The state of a named volume. */
  public enum NamedState {
    /** A running container mounts it. */
    IN_USE,
    UNUSED,
    /** Its node did not respond. */
    UNREACHABLE
  }

  /**
   * One volume.
   *
   * @param replication the observed layout, or the layout in the spec; empty for a local volume
   * @param pendingHeals how many files are pending heal; empty if Gluster does not report the
   *     volume
   * @param findings the codes of the health findings about the volume
   */
  public record Volume(
      VolumeName name,
      Optional<Replication> replication,
      HostPath mount,
      State state,
      Optional<Fact<Integer>> pendingHeals,
      List<Brick> bricks,
      List<NodeMount> mounts,
      List<FindingCode> findings) {
    public Volume {
      bricks = List.copyOf(bricks);
      mounts = List.copyOf(mounts);
      findings = List.copyOf(findings);
    }
  }

  /**
   * The layout of a replicated volume.
   *
   * @param replicas the bricks with data, not counting arbiters
   */
  public record Replication(int replicas, int arbiters) {}

  /** The state of a volume. CREATED, STARTED and STOPPED are Gluster's states. */
  public enum State {
    PENDING,
    LOCAL,
    CREATED,
    STARTED,
    STOPPED,
    UNKNOWN
  }

  /** A brick or a local directory. */
  public record Brick(NodeName node, HostPath path, BrickState state) {}

  /** The state of a brick. A local directory is CREATED. */
  public enum BrickState {
    PENDING,
    CREATED,
    ONLINE,
    OFFLINE,
    /** Its contents were deleted. Its process can still be running. */
    EMPTIED,
    UNKNOWN
  }

  /**
   * The volume's mount on one node.
   *
   * @param reason why the state is unknown
   */
  public record NodeMount(NodeName node, MountState state, Optional<String> reason) {}

  /** The state of a mount. */
  public enum MountState {
    MOUNTED,
    /** Mounted, but the standard directories have not been created yet. */
    DIRECTORIES_PENDING,
    NOT_MOUNTED,
    /** The mount did not respond in time, for example under load. */
    SLOW,
    /** The client is running, but cannot reach enough bricks. */
    DISCONNECTED,
    /** The client process has exited. */
    DEAD,
    /** The node is unreachable. */
    UNREACHABLE,
    UNKNOWN
  }
}
