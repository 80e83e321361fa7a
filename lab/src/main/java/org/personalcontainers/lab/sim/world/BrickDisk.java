package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.SortedSet;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** Tracks whether a machine's brick disk is mounted. */
final class BrickDisk {
  private static final HostPath MOUNT_POINT = new HostPath("/gluster");

  private final UnsyncedXattrs xattrs;
  private State state = State.ATTACHED;

  private enum State {
    ATTACHED,
    MISSING
  }

  void attach() {
    state = State.ATTACHED;
  }

  void detach() {
    state = State.MISSING;
  }

  BrickDisk(NodeName node) {
    this.xattrs = new UnsyncedXattrs(node.value().hashCode());
  }

  UnsyncedXattrs xattrs() {
    return xattrs;
  }

  boolean isAttached() {
    return state == State.ATTACHED;
  }

  /** Returns the configured mount points that have no disk mounted. */
  SortedSet<HostPath> unmounted() {
    return SortedCopies.copy(isAttached() ? List.<HostPath>of() : List.of(MOUNT_POINT));
  }
}
