package org.personalcontainers.core.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** Builds a cluster state and a plan for it. */
final class ClusterFixture {
  static final NodeName PI1 = new NodeName("pi1");
  static final NodeName PI2 = new NodeName("pi2");
  static final NodeName PI3 = new NodeName("pi3");
  static final NodeName PI4 = new NodeName("pi4");
  static final NetworkName PROXY = new NetworkName("proxy_traefik");
  static final NetworkName LAN = new NetworkName("lan");
  static final Subnet POOL = Subnet.parse("192.168.1.208/28");
  static final VolumeName DOCKER = new VolumeName("docker");
  static final SwarmId SWARM = new SwarmId("swarm-1");
  static final VolumeId VOLUME = new VolumeId("volume-1");
  static final HostPath BRICKS = new HostPath("/gluster/volumes/docker");

  final SortedMap<NodeName, Observation> observations = new TreeMap<>();
  private FirewallMode firewall = FirewallMode.ON;
  private final SortedMap<StackName, DesiredStack> desiredStacks = new TreeMap<>();
  private Optional<ContentHash> certificates = Optional.empty();
  private Ledger ledger = Ledger.empty(new ClusterId("test"));

  /** Returns freshly installed, unconfigured nodes. */
  static ClusterFixture fresh() {
    ClusterFixture fixture = new ClusterFixture();
    for (NodeName node : List.of(PI1, PI2, PI3, PI4)) {
      fixture.observations.put(
          node, new Observation.Reachable(StatusFixtures.fresh(node), List.of()));
    }
    return fixture;
  }

  /**
   * Returns a cluster in which the first three nodes are swarm managers and share a volume. Node
   * pi4 is new.
   */
  static ClusterFixture converged() {
    ClusterFixture fixture = fresh();
    for (NodeName node : List.of(PI1, PI2, PI3)) {
      fixture.observations.put(
          node, new Observation.Reachable(StatusFixtures.converged(node), List.of()));
    }
    fixture.write(new LedgerEntry.SwarmPending(PI1)).write(new LedgerEntry.SwarmCreated(SWARM));
    for (NodeName node : List.of(PI1, PI2, PI3, PI4)) {
      fixture.write(new LedgerEntry.PeerCreated(node, peer(node)));
    }
    return fixture
        .write(new LedgerEntry.VolumePending(DOCKER, bricks(1)))
        .write(new LedgerEntry.VolumeCreated(DOCKER, VOLUME));
  }

  static PeerId peer(NodeName node) {
    return new PeerId("peer-" + node);
  }

  static BrickLocation brick(NodeName node, int number) {
    return new BrickLocation(node, BRICKS, number, new BrickId("brick-" + node + "-" + number));
  }

  static List<BrickLocation> bricks(int number) {
    return List.of(brick(PI1, number), brick(PI2, number), brick(PI3, number));
  }

  static IpAddress address(NodeName node) {
    return new IpAddress("192.168.1." + node.value().replace("pi", "1"));
  }

  ClusterFixture write(LedgerEntry entry) {
    ledger =
        switch (LedgerWriter.write(ledger, entry)) {
          case LedgerWriter.Outcome.Written(Ledger written) -> written;
          case LedgerWriter.Outcome.Rejected(String reason) ->
              throw new IllegalArgumentException(reason);
        };
    return this;
  }

  ClusterFixture withStack(StackName stack, DesiredStack desired) {
    desiredStacks.put(stack, desired);
    return this;
  }

  ClusterFixture withCertificates(ContentHash content) {
    certificates = Optional.of(content);
    return this;
  }

  /** Records that the operator has removed the node. */
  ClusterFixture remove(NodeName node) {
    ledger = ledger.withNodeRemoved(node);
    return this;
  }

  ClusterFixture approve(Step step) {
    ledger = ledger.withApproval(ApprovalIds.idFor(step, ledger.revision()));
    return this;
  }

  ClusterFixture update(NodeName node, UnaryOperator<NodeStatus> change) {
    if (observations.get(node)
        instanceof Observation.Reachable(NodeStatus status, List<AgentJob> jobs)) {
      observations.put(node, new Observation.Reachable(change.apply(status), jobs));
    }
    return this;
  }

  ClusterFixture updateAll(UnaryOperator<NodeStatus> change) {
    observations.keySet().forEach(node -> update(node, change));
    return this;
  }

  /** Simulates that the node's brick disk was replaced with an empty one. */
  ClusterFixture withoutBricks(NodeName node) {
    return update(node, s -> s.withBricks(Fact.known(new TreeMap<>())));
  }

  ClusterFixture unreachable(NodeName node, int seconds) {
    observations.put(node, new Observation.Unreachable("timed out", Duration.ofSeconds(seconds)));
    return this;
  }

  ClusterFixture firewallOff() {
    firewall = FirewallMode.OFF;
    return this;
  }

  ClusterFixture withJob(NodeName node, Step step) {
    if (observations.get(node)
        instanceof Observation.Reachable(NodeStatus status, List<AgentJob> jobs)) {
      List<AgentJob> updated = new ArrayList<>(jobs);
      updated.add(new AgentJob(step, new Fence(1, 1, 1), Duration.ofSeconds(1)));
      observations.put(node, new Observation.Reachable(status, updated));
    }
    return this;
  }

  Case plan(Step... steps) {
    return new Case(
        new PlanningInput(spec(), observations, ledger, desiredStacks, certificates),
        new Plan(List.of(steps), List.of()));
  }

  /** A planning input and a plan for it. */
  record Case(PlanningInput input, Plan plan) {
    List<PlanViolation> violations() {
      return PlanValidator.validate(input, plan);
    }

    @Override
    public String toString() {
      return plan.steps().toString();
    }
  }

  private ClusterSpec spec() {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    for (NodeName node : List.of(PI1, PI2, PI3, PI4)) {
      if (!ledger.isRemoved(node)) {
        nodes.put(node, NodeSpec.of(node, address(node)));
      }
    }
    return ClusterSpec.builder(new ClusterName("home"), nodes)
        .networks(networks())
        .firewall(firewall)
        .storage(storage())
        .build();
  }

  private static SortedMap<NetworkName, NetworkSpec> networks() {
    TreeMap<NetworkName, NetworkSpec> networks = new TreeMap<>();
    networks.put(
        PROXY, new NetworkSpec.Overlay(PROXY, Optional.empty(), true, NetworkSpec.Encryption.AUTO));
    networks.put(
        LAN,
        new NetworkSpec.Macvlan(
            LAN,
            Subnet.parse("192.168.1.0/24"),
            new IpAddress("192.168.1.1"),
            new InterfaceName("eth0"),
            POOL,
            new TreeMap<>(),
            Optional.empty()));
    return networks;
  }

  private static StorageSpec storage() {
    VolumeSpec volume = VolumeSpec.builder(DOCKER, new HostPath("/opt/docker")).build();
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>();
    volumes.put(DOCKER, volume);
    return new StorageSpec(StorageSpec.Driver.GLUSTER, volumes);
  }
}
