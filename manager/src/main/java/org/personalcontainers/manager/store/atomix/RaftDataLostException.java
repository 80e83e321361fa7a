package org.personalcontainers.manager.store.atomix;

import java.io.IOException;

/** A Raft member cannot start, because a part of its data is missing. A retry does not help. */
public final class RaftDataLostException extends IOException {
  private static final long serialVersionUID = 1L;

  RaftDataLostException(String message) {
    super(message);
  }
}
