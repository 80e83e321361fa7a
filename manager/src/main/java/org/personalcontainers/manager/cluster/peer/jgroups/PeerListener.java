package org.personalcontainers.manager.cluster.peer.jgroups;

import java.util.SortedSet;
import org.personalcontainers.core.value.NodeName;

/** Handles the messages and view changes of a peer group. */
public interface PeerListener {
  /** Called when the view changes. Must not block. */
  void onView(SortedSet<NodeName> members);

  /** Returns the response. Can block: each call has its own thread, and concurrency is bounded. */
  byte[] onRequest(NodeName sender, byte[] request);

  /** Must not block, because later messages from the same member wait for it. */
  void onBroadcast(NodeName sender, byte[] message);
}
