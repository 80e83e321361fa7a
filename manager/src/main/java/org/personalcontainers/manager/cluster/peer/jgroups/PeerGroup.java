package org.personalcontainers.manager.cluster.peer.jgroups;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.SortedSet;
import org.personalcontainers.core.value.NodeName;

/**
 * The managers that are currently connected to each other. The group only delivers messages; Raft
 * elects the leader. Thread-safe.
 */
public interface PeerGroup extends AutoCloseable {
  /** The maximum size of a request, response or broadcast. */
  int MAX_MESSAGE_BYTES = 4 * 1024 * 1024;

  /** Returns the members of the current view, including this manager. */
  SortedSet<NodeName> members();

  /**
   * Sends a request and blocks until the response or the timeout. After any exception other than
   * {@link PeerRequestRejectedException}, it is unknown whether the request arrived.
   *
   * @throws PeerRequestRejectedException if the member is not in the view or is handling too many
   *     requests
   */
  byte[] request(NodeName member, byte[] request, Duration timeout) throws IOException;

  /** Sends a message to all other members, in order, without waiting for them. */
  void broadcast(byte[] message) throws IOException;

  /** Replaces the addresses at which other managers are discovered. */
  void updatePeers(Collection<PeerAddress> addresses);

  @Override
  void close();
}
