package org.personalcontainers.transport.http;

import org.personalcontainers.transport.identity.RemotePeer;

/** Thrown if the server is not the expected peer. Nothing was sent. */
public final class UnexpectedPeerException extends RequestNotSentException {
  private final transient RemotePeer peer;

  UnexpectedPeerException(String message, RemotePeer peer) {
    super(message);
    this.peer = peer;
  }

  public RemotePeer peer() {
    return peer;
  }
}
