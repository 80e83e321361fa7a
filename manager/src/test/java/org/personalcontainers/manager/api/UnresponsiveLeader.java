package org.personalcontainers.manager.api;

import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** A leader that is still in the group view but never responds. */
record UnresponsiveLeader(NodeName node, CompletableFuture<Thread> forwardingThread)
    implements ManagerPeers {
  UnresponsiveLeader(NodeName node) {
    this(node, new CompletableFuture<>());
  }

  /** Waits for a request and returns the thread that sent it. */
  Thread awaitRequest() {
    return forwardingThread.join();
  }

  @Override
  public SortedSet<NodeName> connected() {
    return new TreeSet<>(Set.of(node));
  }

  @Override
  public long viewChanges() {
    return 1;
  }

  @Override
  public Optional<CachedObservations> cachedObservations() {
    return Optional.empty();
  }

  @Override
  public ServerResponse forward(NodeName to, ServerRequest request, Caller caller)
      throws NotForwardedException {
    forwardingThread.complete(Thread.currentThread());
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new NotForwardedException("the request was cancelled");
  }
}
