package org.personalcontainers.manager.cluster.peer.jgroups;

import java.io.IOException;

/** The request was not handled. It had no effect and can be sent another way. */
public final class PeerRequestRejectedException extends IOException {
  PeerRequestRejectedException(String message) {
    super(message);
  }
}
