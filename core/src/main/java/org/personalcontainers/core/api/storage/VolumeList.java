package org.personalcontainers.core.api.storage;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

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
   * A named volume of a stack, or a Docker volume that was created by hand.
   *
   * @param node the node that has it; empty for a shared volume and a detached block volume
   * @param stack the stack that created it or is pinned to it
   * @param sizeBytes the size of a block volume, or of the files in a local one; empty if unknown
   * @param limitBytes the size to which a block volume can grow
   * @param copies the copies that it is configured to have
   * @param onlineCopies the copies whose brick or node responds
   * @param difference what the last comparison of a block volume's copies has found
   */
  public record NamedVolume(
      String name,
      StorageKind kind,
      Optional<NodeName> node,
      Optional<String> stack,
      Optional<Long> sizeBytes,
      Optional<Integer> usedPercent,
      Optional<Long> limitBytes,
      int copies,
      int onlineCopies,
      NamedState state,
      Optional<CopyDifference> difference) {
    public static NamedVolume local(
        String name,
        NodeName node,
        Optional<String> stack,
        Optional<Long> sizeBytes,
        NamedState state) {
      return new NamedVolume(
          name,
          StorageKind.LOCAL,
          Optional.of(node),
          stack,
          sizeBytes,
          Optional.empty(),
          Optional.empty(),
          1,
          state == NamedState.UNREACHABLE ? 0 : 1,
          state,
          Optional.empty());
    }
  }

  /** The state of a named volume. */
  public enum NamedState {
    /** A running container mounts it. */
    IN_USE,
    UNUSED,
    /** A shared volume, which is mounted on every node. */
    AVAILABLE,
    /** A block volume that its stack needs, but that is not mounted where it belongs. */
    ATTACHING,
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
