package org.personalcontainers.manager.cluster.peer.jgroups;

import java.net.InetAddress;

/** The address on which a manager listens for its peers. */
public record PeerAddress(InetAddress address, int port) {
  public PeerAddress {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
    }
  }
}
