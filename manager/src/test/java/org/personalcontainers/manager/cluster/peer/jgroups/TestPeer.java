package org.personalcontainers.manager.cluster.peer.jgroups;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import org.personalcontainers.core.value.NodeName;

/** A peer group member that records what it receives. */
final class TestPeer implements PeerListener, AutoCloseable {
  final BlockingQueue<String> broadcasts = new LinkedBlockingQueue<>();
  final BlockingQueue<SortedSet<NodeName>> views = new LinkedBlockingQueue<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final JGroupsPeerGroup group;

  TestPeer(String name, PeerAddress own, List<PeerAddress> all, SSLContext tls) throws IOException {
    this.group = JGroupsPeerGroup.join(new NodeName(name), own, all, tls, this);
  }

  JGroupsPeerGroup group() {
    return group;
  }

  @Override
  public void onView(SortedSet<NodeName> members) {
    views.add(members);
  }

  @Override
  public byte[] onRequest(NodeName sender, byte[] request) {
    String payload = new String(request, StandardCharsets.UTF_8);
    if (payload.equals("leave")) {
      Thread.startVirtualThread(group::close);
      awaitClose();
    }
    return ("request from " + sender + ": " + payload).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Blocks until the test ends, so that the requester sees this member leave before it responds.
   */
  private void awaitClose() {
    try {
      closed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void onBroadcast(NodeName sender, byte[] message) {
    broadcasts.add("broadcast from " + sender + ": " + new String(message, StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    closed.countDown();
    group.close();
  }
}
