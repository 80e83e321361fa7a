package org.personalcontainers.agent.health;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.ClusterPort;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.health.NetworkHealth.Reachability;
import org.personalcontainers.core.value.NodeName;

/** The last two probes of another node. Times are those of {@link System#nanoTime}. */
final class PeerProbeHistory {
  /** In a large cluster, an older result would show a node as reachable long after it died. */
  static final Duration MAX_AGE = Duration.ofSeconds(20);

  private record Sample(PortProber.Result result, long time) {
    boolean isReachable() {
      return !result.open().isEmpty();
    }
  }

  private Optional<Sample> previous = Optional.empty();
  private Optional<Sample> latest = Optional.empty();
  private Optional<Long> lastReceived = Optional.empty();
  private long failingSince;

  /** Starts with the ports that every node has. */
  private List<ClusterPort> listening =
      List.of(ClusterPort.AGENT, ClusterPort.tcp(7946), ClusterPort.tcp(24007));

  synchronized void add(PortProber.Result result, long now) {
    if (result.open().isEmpty() && latest.map(Sample::isReachable).orElse(true)) {
      failingSince = now;
    }
    previous = latest;
    latest = Optional.of(new Sample(result, now));
    listening = result.listening().orElse(listening);
  }

  /** Records a probe that the other node sent. */
  synchronized void received(long now) {
    lastReceived = Optional.of(now);
  }

  /** Returns the TCP ports that the node last reported. */
  synchronized List<ClusterPort> listening() {
    return listening;
  }

  synchronized boolean needsRetry() {
    return latest
        .filter(last -> !last.isReachable() || !last.result.blocked().isEmpty())
        .isPresent();
  }

  synchronized Optional<NetworkHealth.Peer> report(NodeName node, long now) {
    if (latest.isEmpty() || now - latest.get().time > MAX_AGE.toNanos()) {
      return Optional.empty();
    }
    if (latest.get().isReachable()) {
      List<ClusterPort> before =
          previous.filter(Sample::isReachable).map(last -> last.result.blocked()).orElse(List.of());
      List<ClusterPort> blocked =
          latest.get().result.blocked().stream().filter(before::contains).toList();
      boolean agentResponds = latest.get().result.listening().isPresent();
      return Optional.of(
          new NetworkHealth.Peer(node, Reachability.REACHABLE, blocked, agentResponds));
    }
    Reachability reachability =
        lastReceived
                .filter(time -> time - failingSince > 0 && now - time < MAX_AGE.toNanos())
                .isPresent()
            ? Reachability.INBOUND_ONLY
            : Reachability.UNREACHABLE;
    return previous
        .filter(before -> !before.isReachable())
        .map(_ -> new NetworkHealth.Peer(node, reachability, List.of(), false));
  }
}
