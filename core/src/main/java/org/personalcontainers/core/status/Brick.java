package org.personalcontainers.core.status;

import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.PeerId;

/** A brick of a volume, as reported by Gluster. */
public record Brick(PeerId host, HostPath path, State state) {
  /** The state of the brick process. */
  public enum State {
    ONLINE,
    OFFLINE,
    /** The glusterd on the brick's node is unreachable. */
    UNKNOWN
  }

  public boolean isOnline() {
    return state == State.ONLINE;
  }
}
