package org.personalcontainers.manager.control.agents;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.http.BoundedHttpClient;

/**
 * Observes the nodes for a manager that has no reconcile pass to display, such as a manager without
 * quorum. Thread-safe; concurrent callers share one round.
 */
public final class ReadOnlyObserver {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration MAX_AGE = Duration.ofSeconds(2);

  /**
   * After a longer pause between two rounds, it is unknown how long a node has been unreachable.
   */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final AgentConnector connector;
  private final LongSupplier nanoClock;
  private final Map<NodeSpec, BoundedHttpClient> clients = new HashMap<>();
  private SortedMap<NodeName, Observation> last = Collections.emptySortedMap();
  private long lastEnd;

  public ReadOnlyObserver(AgentConnector connector, LongSupplier nanoClock) {
    this.connector = connector;
    this.nanoClock = nanoClock;
  }

  /** Returns an observation of each node. Blocks for up to three seconds. */
  public synchronized SortedMap<NodeName, Observation> observe(Collection<NodeSpec> nodes) {
    if (!last.isEmpty() && sinceLastRound().compareTo(MAX_AGE) < 0) {
      return last;
    }
    for (NodeSpec former : List.copyOf(clients.keySet())) {
      if (!nodes.contains(former)) {
        Objects.requireNonNull(clients.remove(former)).close();
      }
    }
    Map<NodeName, CompletableFuture<Observation>> requests = new HashMap<>();
    for (NodeSpec node : nodes) {
      BoundedHttpClient client = clients.computeIfAbsent(node, connector::connect);
      requests.put(
          node.name(),
          CompletableFuture.supplyAsync(
              () -> AgentClient.observeReadOnly(client, TIMEOUT), Thread::startVirtualThread));
    }
    SortedMap<NodeName, Observation> observed = new TreeMap<>();
    requests.forEach((node, request) -> observed.put(node, withDuration(node, request.join())));
    last = Collections.unmodifiableSortedMap(observed);
    lastEnd = nanoClock.getAsLong();
    return last;
  }

  private Observation withDuration(NodeName node, Observation observation) {
    return observation instanceof Observation.Unreachable(String reason, _, var identity)
            && last.get(node) instanceof Observation.Unreachable(_, Duration before, _)
            && sinceLastRound().compareTo(MAX_PAUSE) < 0
        ? new Observation.Unreachable(reason, before.plus(sinceLastRound()), identity)
        : observation;
  }

  private Duration sinceLastRound() {
    return Duration.ofNanos(nanoClock.getAsLong() - lastEnd);
  }
}
