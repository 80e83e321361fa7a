package org.personalcontainers.transport.acceptor;

import java.io.Closeable;
import java.io.IOException;

/** Closes sockets and channels that are no longer needed. */
public final class Sockets {
  private Sockets() {}

  public static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is closed regardless.
    }
  }
}
