package org.personalcontainers.core.status;

import org.personalcontainers.core.volume.PeerId;

/** A peer in the Gluster pool, as reported by another peer. */
public record GlusterPeer(PeerId id, String hostname, Connection connection, State state) {
  /** Whether the two daemons are connected. */
  public enum Connection {
    CONNECTED,
    DISCONNECTED
  }

  /** The peer's membership state. */
  public enum State {
    IN_CLUSTER,
    REJECTED,
    /** The peer is being added to the pool. */
    JOINING,
    /** The peer is being detached. */
    LEAVING,
    /** One of the two daemons stopped during the handshake, which does not resume automatically. */
    HANDSHAKE_INTERRUPTED
  }
}
