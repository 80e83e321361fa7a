package org.personalcontainers.manager.cluster.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerAddress;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;

/** A peer group that loses the first request. */
record LossyPeerGroup(PeerGroup group, AtomicBoolean lost) implements PeerGroup {
  @Override
  public SortedSet<NodeName> members() {
    return group.members();
  }

  @Override
  public byte[] request(NodeName member, byte[] request, Duration timeout) throws IOException {
    if (lost.compareAndSet(false, true)) {
      throw new IOException("the request was lost");
    }
    return group.request(member, request, timeout);
  }

  @Override
  public void broadcast(byte[] message) throws IOException {
    group.broadcast(message);
  }

  @Override
  public void updatePeers(Collection<PeerAddress> addresses) {
    group.updatePeers(addresses);
  }

  @Override
  public void close() {
    group.close();
  }
}
