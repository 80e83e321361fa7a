package org.personalcontainers.manager.monitoring.health;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.NetworkHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.control.state.ClusterSnapshot;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.RequestPathProber;
import org.personalcontainers.manager.monitoring.status.LeaderProblems;
import org.personalcontainers.manager.monitoring.status.StatusView;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;

/**
 * Builds the input of health checks. It starts as a healthy cluster of pi1, pi2 and pi3, led by
 * pi1. The plan and the status follow from the observations, as in a real manager.
 */
final class HealthInputs {
  static final NodeName PI1 = new NodeName("pi1");
  static final NodeName PI2 = new NodeName("pi2");
  static final NodeName PI3 = new NodeName("pi3");
  static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

  private final FakeClusterAccess cluster;
  private final SortedMap<NodeName, HealthInput.NodeReport> nodes = new TreeMap<>();
  private final List<Finding> open = new ArrayList<>();
  private Supplier<List<RequestPathProber.Failure>> failures = List::of;
  private Instant now = NOW;
  private Optional<NodeName> leader = Optional.of(PI1);

  private HealthInputs(FakeClusterAccess cluster) {
    this.cluster = cluster;
    for (NodeName node : pass().input().observations().keySet()) {
      if (pass().input().status(node).isPresent()) {
        report(
            node,
            new NodeHealth(
                NOW,
                "1.0.0",
                Optional.empty(),
                Fact.unknown("not measured yet"),
                Optional.empty(),
                Optional.empty()));
        setLastRaftResponse(node, Duration.ZERO);
      } else {
        setLastRaftResponse(node, Duration.ofMinutes(1));
      }
    }
  }

  static HealthInputs healthy() {
    return of("nothing-to-do");
  }

  /** Starts from a folder in src/test/resources/plans, such as {@code stack-runs}. */
  static HealthInputs of(String folder) {
    return new HealthInputs(FakeClusterAccess.of(Path.of("src/test/resources/plans", folder)));
  }

  static HealthInputs of(FakeClusterAccess cluster) {
    return new HealthInputs(cluster);
  }

  /** Returns the cluster, to write documents or to change its state. */
  FakeClusterAccess cluster() {
    return cluster;
  }

  /** Neither the node's agent nor its manager responds. Other nodes' observations do not change. */
  HealthInputs unreachable(NodeName node) {
    return unreachable(node, "no route to host");
  }

  HealthInputs unreachable(NodeName node, String reason) {
    cluster.observe(node, new Observation.Unreachable(reason, Duration.ofMinutes(1)));
    nodes.remove(node);
    return managerUnreachable(node);
  }

  /** Only the node's agent does not respond. */
  HealthInputs agentUnreachable(NodeName node) {
    unreachable(node, "timed out");
    return managerResponds(node);
  }

  HealthInputs managerResponds(NodeName node) {
    setLastRaftResponse(node, Duration.ZERO);
    return this;
  }

  HealthInputs managerUnreachable(NodeName node) {
    setLastRaftResponse(node, Duration.ofMinutes(1));
    return this;
  }

  /** Only the status changes: it has no leader. */
  HealthInputs withoutLeader() {
    leader = Optional.empty();
    return this;
  }

  HealthInputs status(NodeName node, UnaryOperator<NodeStatus> change) {
    NodeStatus status = pass().input().status(node).orElseThrow();
    cluster.observe(node, new Observation.Reachable(change.apply(status), List.of()));
    return this;
  }

  /** Changes the status of every reachable node. */
  HealthInputs statuses(UnaryOperator<NodeStatus> change) {
    pass().input().statuses().keySet().forEach(node -> status(node, change));
    return this;
  }

  HealthInputs report(NodeName node, NodeHealth health) {
    nodes.put(node, new HealthInput.NodeReport(health, NOW, NOW));
    return this;
  }

  HealthInputs machine(NodeName node, MachineHealth machine) {
    NodeHealth old = health(node);
    return report(
        node,
        new NodeHealth(
            old.time(),
            old.version(),
            Optional.of(Fact.known(machine)),
            old.network(),
            old.storage(),
            Optional.empty()));
  }

  HealthInputs network(NodeName node, NetworkHealth network) {
    NodeHealth old = health(node);
    return report(
        node,
        new NodeHealth(
            old.time(),
            old.version(),
            old.machine(),
            Fact.known(network),
            old.storage(),
            Optional.empty()));
  }

  HealthInputs storage(NodeName node, StorageHealth storage) {
    NodeHealth old = health(node);
    return report(
        node,
        new NodeHealth(
            old.time(),
            old.version(),
            old.machine(),
            old.network(),
            Optional.of(Fact.known(storage)),
            Optional.empty()));
  }

  HealthInputs manager(NodeName node, ManagerHealth manager) {
    NodeHealth old = health(node);
    return report(
        node,
        new NodeHealth(
            old.time(),
            old.version(),
            old.machine(),
            old.network(),
            old.storage(),
            Optional.of(manager)));
  }

  NodeHealth health(NodeName node) {
    return Objects.requireNonNull(nodes.get(node)).health();
  }

  /** Adds a finding that the previous evaluation reported. */
  HealthInputs open(Finding finding) {
    open.add(finding);
    return this;
  }

  /** Includes the current results of the prober. */
  HealthInputs probedBy(RequestPathProber prober) {
    failures = prober::failures;
    return this;
  }

  HealthInputs at(Instant time) {
    now = time;
    return this;
  }

  /** Changes what the swarm managers report about a node. */
  HealthInputs member(NodeName node, UnaryOperator<SwarmNode> change) {
    return statuses(status ->
        status.withCluster(
            status
                .cluster()
                .map(swarm ->
                    swarm.withNode(
                        change.apply(
                            swarm.nodes().values().stream()
                                .filter(member -> member.hostname().equals(node))
                                .findFirst()
                                .orElseThrow())))));
  }

  HealthInput build() {
    ClusterSnapshot snapshot = ClusterSnapshot.of(pass());
    return new HealthInput(
        now,
        PI1,
        snapshot.input(),
        snapshot.plan(),
        new StatusView(cluster, PI1).of(snapshot, leader),
        LeaderProblems.of(snapshot.input(), cluster, PI1),
        new TreeMap<>(nodes),
        cluster.documents(),
        failures.get(),
        List.copyOf(open));
  }

  /**
   * Runs all checks, without their delays. Omits the advice that every cluster with a stack gets.
   */
  List<Finding> findings() {
    return HealthChecks.evaluate(build()).stream()
        .filter(it -> it.code() != FindingCode.BACKUP_NOT_CONFIGURED)
        .toList();
  }

  /** Runs all checks, and returns each finding as in {@code NODE_UNREACHABLE node/pi2}. */
  List<String> summary() {
    return findings().stream().map(finding -> finding.code() + " " + finding.subject()).toList();
  }

  private ReconcilePass pass() {
    return cluster.lastPass().orElseThrow();
  }

  private void setLastRaftResponse(NodeName node, Duration age) {
    if (!node.equals(PI1)) {
      cluster.connect(new MemberId(node, "0123456789abcdef"), new FollowerProgress(0, age));
    }
  }
}
