package org.personalcontainers.manager.monitoring.health;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.agents.AgentSource;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Polls the agents in parallel and keeps their latest reports. Thread-safe. */
final class NodeHealthPoller {
  /** A report outlasts two failed polls, so that one slow response does not hide a finding. */
  private static final Duration MAX_AGE = Duration.ofSeconds(45);

  /** How long the polls of a busy agent can time out. */
  static final Duration MAX_PAUSE = Duration.ofSeconds(20);

  private final Function<NodeSpec, AgentSource<NodeHealth>> connector;
  private final InstantSource clock;
  private final Map<NodeName, PolledNode> nodes = new TreeMap<>();

  /** Guarded by the poller. */
  private static final class PolledNode {
    final IpAddress address;
    final AgentSource<NodeHealth> source;
    Optional<HealthInput.NodeReport> report = Optional.empty();
    boolean failed;

    /** The start of the first failed poll, unless a poll failed at once. */
    Optional<Instant> timingOutSince = Optional.empty();

    boolean polling;

    PolledNode(IpAddress address, AgentSource<NodeHealth> source) {
      this.address = address;
      this.source = source;
    }
  }

  NodeHealthPoller(Function<NodeSpec, AgentSource<NodeHealth>> connector, InstantSource clock) {
    this.connector = connector;
    this.clock = clock;
  }

  /**
   * Polls these nodes and disconnects from all others. A poll that exceeds the timeout continues in
   * the background.
   *
   * @param awaited the nodes whose response is worth waiting for
   */
  synchronized void poll(
      Map<NodeName, NodeSpec> specs, Collection<NodeName> awaited, Duration timeout)
      throws InterruptedException {
    retain(specs);
    for (NodeSpec spec : specs.values()) {
      PolledNode node =
          nodes.computeIfAbsent(
              spec.name(), _ -> new PolledNode(spec.address(), connector.apply(spec)));
      if (!node.polling) {
        Thread.startVirtualThread(() -> read(node));
        node.polling = true;
      }
    }
    List<PolledNode> pending =
        awaited.stream().flatMap(name -> Stream.ofNullable(nodes.get(name))).toList();
    long deadline = System.nanoTime() + timeout.toNanos();
    while (pending.stream().anyMatch(node -> node.polling) && System.nanoTime() < deadline) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }

  private void read(PolledNode node) {
    Instant requested = clock.instant();
    try {
      NodeHealth health = node.source.read();
      Instant received = clock.instant();
      synchronized (this) {
        node.report = Optional.of(new HealthInput.NodeReport(health, requested, received));
        node.failed = false;
      }
    } catch (IOException | RuntimeException e) {
      synchronized (this) {
        boolean timedOut =
            !clock.instant().isBefore(requested.plus(AgentSource.TIMEOUT.dividedBy(2)));
        node.timingOutSince =
            (node.failed ? node.timingOutSince : Optional.of(requested)).filter(_ -> timedOut);
        node.failed = true;
      }
    } finally {
      synchronized (this) {
        node.polling = false;
        notifyAll();
      }
    }
  }

  /** Returns the recent reports, except those of nodes that have failed since. */
  synchronized SortedMap<NodeName, HealthInput.NodeReport> reports(PlanningInput cluster) {
    Instant oldest = clock.instant().minus(MAX_AGE);
    SortedMap<NodeName, HealthInput.NodeReport> reports = new TreeMap<>();
    nodes.forEach((name, node) ->
        node.report
            .filter(report -> report.received().isAfter(oldest))
            .filter(_ -> cluster.spec().nodes().containsKey(name))
            .filter(_ -> !node.failed || cluster.status(name).isPresent())
            .ifPresent(report -> reports.put(name, report)));
    return reports;
  }

  /** Returns whether the node responded to its last poll. */
  synchronized boolean responds(NodeName name) {
    PolledNode node = nodes.get(name);
    return node != null && !node.failed && node.report.isPresent();
  }

  /** Returns whether the agent rejects connections, or has timed out for longer than a busy one. */
  synchronized boolean hasStopped(NodeName name) {
    PolledNode node = nodes.get(name);
    return node != null
        && node.failed
        && node.timingOutSince
            .filter(since -> since.plus(MAX_PAUSE).isAfter(clock.instant()))
            .isEmpty();
  }

  /** Returns the nodes whose last poll failed. */
  synchronized Set<NodeName> failed() {
    return nodes.entrySet().stream()
        .filter(node -> node.getValue().failed)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Disconnects from the nodes that are not among these, or that have another address. */
  synchronized void retain(Map<NodeName, NodeSpec> specs) {
    nodes
        .entrySet()
        .removeIf(node -> {
          NodeSpec spec = specs.get(node.getKey());
          boolean gone = spec == null || !spec.address().equals(node.getValue().address);
          if (gone) {
            node.getValue().source.close();
          }
          return gone;
        });
  }
}
