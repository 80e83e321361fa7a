package org.personalcontainers.manager.control.state;

import java.io.IOException;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** The other managers that this manager is connected to. Thread-safe. */
public interface ManagerPeers {
  /** The request was not processed, so it is safe to send it another way. */
  final class NotForwardedException extends IOException {
    public NotForwardedException(String message, Throwable cause) {
      super(message, cause);
    }

    public NotForwardedException(String message) {
      super(message);
    }
  }

  /**
   * Returns the nodes in the current group view, including this one. Empty if there is no group.
   * Does not block.
   */
  SortedSet<NodeName> connected();

  /** Returns the number of view changes since this manager started. Does not block. */
  long viewChanges();

  /** Returns the observations last broadcast by a leader, if any. Does not block. */
  Optional<CachedObservations> cachedObservations();

  /**
   * Forwards a request to the manager on another node. Can block as long as a long poll. After any
   * exception other than {@link NotForwardedException}, the request may or may not have been
   * processed.
   *
   * @param caller the client, as this manager has authenticated it
   */
  ServerResponse forward(NodeName target, ServerRequest request, Caller caller) throws IOException;

  /** Returns the peers of a standalone manager. */
  static ManagerPeers none() {
    return new ManagerPeers() {
      @Override
      public SortedSet<NodeName> connected() {
        return Collections.emptySortedSet();
      }

      @Override
      public long viewChanges() {
        return 0;
      }

      @Override
      public Optional<CachedObservations> cachedObservations() {
        return Optional.empty();
      }

      @Override
      public ServerResponse forward(NodeName target, ServerRequest request, Caller caller)
          throws NotForwardedException {
        throw new NotForwardedException("no other manager is connected");
      }
    };
  }
}
