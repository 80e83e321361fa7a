package org.personalcontainers.manager.cluster.peer;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.cluster.peer.PeerRequest.PeerState;

/**
 * Fetches the observations of each new peer, retrying until it succeeds. The new peer does the
 * same.
 */
final class PeerStateSync {
  private final ObservationCache observations;
  private final Consumer<String> log;
  private final Map<NodeName, PeerBackoff> pendingPeers = new ConcurrentSkipListMap<>();

  PeerStateSync(ObservationCache observations, Consumer<String> log) {
    this.observations = observations;
    this.log = log;
  }

  /** Schedules a fetch from the peer. Never blocks. */
  void addPeer(NodeName peer) {
    pendingPeers.put(peer, PeerBackoff.NONE);
  }

  /**
   * Must be called periodically. Never blocks.
   *
   * @param peers the connected peers; no others are contacted
   */
  void reconcile(List<PeerClient> peers) {
    for (PeerClient client : peers) {
      Optional<PeerBackoff> due =
          Optional.ofNullable(pendingPeers.get(client.peer()))
              .filter(retry -> retry.isDue(System.nanoTime()));
      if (due.isPresent()) {
        pendingPeers.remove(client.peer());
        Thread.startVirtualThread(() -> fetch(client, due.get()));
      }
    }
  }

  private void fetch(PeerClient client, PeerBackoff retry) {
    try {
      PeerState state = client.fetchState();
      state.observations().ifPresent(update -> observations.apply(client.peer(), update));
    } catch (IOException e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.equals(retry.failure())) {
        logFailure(client, reason);
      }
      pendingPeers.putIfAbsent(client.peer(), retry.afterFailure(System.nanoTime(), reason));
    } catch (DecodeException e) {
      logFailure(client, String.valueOf(e.getMessage()));
    }
  }

  private void logFailure(PeerClient client, String reason) {
    log.accept("cannot fetch the observations from " + client.peer() + ": " + reason);
  }
}
