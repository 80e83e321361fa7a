package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;

/** The behavior that the simulated and the real Docker daemon share. */
abstract class DockerContract extends SwarmContract {
  private static final NetworkName PROXY = new NetworkName("proxy");

  private static SwarmNetwork.Overlay overlay(boolean attachable) {
    Subnet subnet = new Subnet(new IpAddress("172.20.20.0"), 24);
    return new SwarmNetwork.Overlay(PROXY, Optional.of(subnet), attachable, false);
  }

  private List<NodePorts> swarm(SwarmRole second, SwarmRole third) {
    List<NodePorts> nodes = nodes().fresh(3);
    initSwarm(nodes.get(0));
    join(nodes.get(1), nodes.get(0), second);
    join(nodes.get(2), nodes.get(0), third);
    return nodes;
  }

  @Test
  void workerReportsItsRoleButNoSwarmState() {
    List<NodePorts> nodes = swarm(SwarmRole.WORKER, SwarmRole.WORKER);
    NodePorts worker = nodes.get(1);
    assertEquals(SwarmRole.WORKER, member(worker).role());
    assertEquals(Optional.empty(), member(worker).swarm());
    assertTrue(worker.docker().version().orElseThrow().matches("[0-9]+\\.[0-9]+\\.[0-9]+.*"));
    assertInstanceOf(Fact.Unknown.class, worker.docker().cluster());
    assertInstanceOf(
        Fact.Unknown.class,
        worker.docker().joinToken(cluster(nodes.getFirst()).id(), SwarmRole.WORKER));
    eventually(() -> swarmNode(nodes.getFirst(), worker).state() == SwarmNode.State.READY);
    assertEquals(worker.name(), swarmNode(nodes.getFirst(), worker).hostname());
  }

  @Test
  void allManagersReportTheSameSwarm() {
    List<NodePorts> nodes = swarm(SwarmRole.MANAGER, SwarmRole.MANAGER);
    for (NodePorts node : nodes) {
      eventually(() -> node.docker().cluster() instanceof Fact.Known);
      assertEquals(3, cluster(node).nodes().size());
      assertEquals(cluster(nodes.getFirst()).id(), cluster(node).id());
    }
  }

  @Test
  void lastManagerForcesNewClusterAndKeepsSwarmId() {
    List<NodePorts> nodes = swarm(SwarmRole.MANAGER, SwarmRole.WORKER);
    NodePorts first = nodes.getFirst();
    NodePorts worker = nodes.get(2);
    SwarmId id = cluster(nodes.get(1)).id();
    assertRejected(() -> worker.docker().forceNewCluster(worker.address()));

    nodes().powerOff(nodes.get(1));
    eventually(() -> first.docker().cluster() instanceof Fact.Unknown);
    assertDone(() -> first.docker().forceNewCluster(first.address()));

    assertEquals(id, cluster(first).id());
  }

  @Test
  void rejectsUpdateWithOutdatedVersion() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    SwarmNode before = swarmNode(node, node);
    TreeMap<LabelName, String> labels = new TreeMap<>();
    labels.put(new LabelName("media"), "true");
    eventually(() ->
        node.docker().relabel(before.id(), before.labels(), labels) instanceof DaemonResult.Done);
    assertEquals(labels, swarmNode(node, node).labels());
    assertNotEquals(before.version(), swarmNode(node, node).version());
    SwarmNodeUpdate drain = new SwarmNodeUpdate.ToAvailability(Availability.DRAIN);
    assertInstanceOf(
        DaemonResult.Outdated.class,
        awaitDefiniteResult(() -> node.docker().update(before.id(), drain, before.version())));
    assertEquals(Availability.ACTIVE, swarmNode(node, node).availability());
    change(node, node, drain);
    assertEquals(Availability.DRAIN, swarmNode(node, node).availability());
    assertEquals(labels, swarmNode(node, node).labels());
  }

  @Test
  void replacesOnlyTheExpectedLabels() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    SwarmNode before = swarmNode(node, node);
    var media = new TreeMap<>(Map.of(new LabelName("media"), "true"));
    var gpu = new TreeMap<>(Map.of(new LabelName("gpu"), "true"));
    change(node, node, new SwarmNodeUpdate.ToAvailability(Availability.PAUSE));

    eventually(() ->
        node.docker().relabel(before.id(), before.labels(), media) instanceof DaemonResult.Done);
    assertInstanceOf(
        DaemonResult.Done.class,
        awaitDefiniteResult(() -> node.docker().relabel(before.id(), before.labels(), media)));
    assertInstanceOf(
        DaemonResult.Outdated.class,
        awaitDefiniteResult(() -> node.docker().relabel(before.id(), before.labels(), gpu)));
    assertInstanceOf(
        DaemonResult.Outdated.class,
        awaitDefiniteResult(() -> node.docker().relabel(new SwarmNodeId("gone"), media, gpu)));

    assertEquals(media, swarmNode(node, node).labels());
    assertEquals(Availability.PAUSE, swarmNode(node, node).availability());
  }

  @Test
  void promotesDemotesAndPromotesAgain() {
    List<NodePorts> nodes = swarm(SwarmRole.WORKER, SwarmRole.WORKER);
    NodePorts first = nodes.get(0);
    NodePorts second = nodes.get(1);
    eventually(() -> swarmNode(first, second).state() == SwarmNode.State.READY);
    change(first, second, new SwarmNodeUpdate.ToRole(SwarmRole.MANAGER));
    eventually(() -> second.docker().cluster() instanceof Fact.Known);
    assertEquals(SwarmRole.MANAGER, member(second).role());
    change(first, second, new SwarmNodeUpdate.ToRole(SwarmRole.WORKER));
    eventually(() -> member(second).role() == SwarmRole.WORKER);
    change(first, second, new SwarmNodeUpdate.ToRole(SwarmRole.MANAGER));
    eventually(() -> second.docker().cluster() instanceof Fact.Known);
  }

  private void change(NodePorts via, NodePorts node, SwarmNodeUpdate change) {
    eventually(() -> tryChange(via, node, change) instanceof DaemonResult.Done);
  }

  /** The version can be outdated, because it also increases when a node reports its status. */
  private DaemonResult tryChange(NodePorts via, NodePorts node, SwarmNodeUpdate change) {
    SwarmNode current = swarmNode(via, node);
    return via.docker().update(current.id(), change, current.version());
  }

  @Test
  void rejectsDemotingLastManager() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    SwarmNodeUpdate demotion = new SwarmNodeUpdate.ToRole(SwarmRole.WORKER);
    eventually(() -> tryChange(node, node, demotion) instanceof DaemonResult.Rejected);
    assertRejected(node.docker()::abortJoin);
  }

  @Test
  void removesOnlyDownOrDrainedWorkers() {
    List<NodePorts> nodes = swarm(SwarmRole.WORKER, SwarmRole.WORKER);
    NodePorts first = nodes.get(0);
    NodePorts second = nodes.get(1);
    eventually(() -> swarmNode(first, second).state() == SwarmNode.State.READY);
    var manager = member(first).id();
    var worker = member(second).id();
    assertRejected(() -> first.docker().remove(manager));
    assertRejected(() -> first.docker().remove(worker));
    assertDone(second.docker()::leave);
    assertEquals(new SwarmMembership.Inactive(), awaitKnown(second.docker()::membership));
    eventually(() -> cluster(first).node(worker).orElseThrow().state() == SwarmNode.State.DOWN);
    assertDone(() -> first.docker().remove(worker));
    assertEquals(Optional.empty(), cluster(first).node(worker));
    assertDone(() -> first.docker().remove(worker));
    assertDone(second.docker()::leave);
    change(first, nodes.get(2), new SwarmNodeUpdate.ToAvailability(Availability.DRAIN));
    var drained = member(nodes.get(2)).id();
    assertDone(() -> first.docker().remove(drained));
    assertEquals(Optional.empty(), cluster(first).node(drained));
  }

  @Test
  void setsSwarmHeartbeat() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    long before = cluster(node).version();
    Duration expected = Duration.ofSeconds(2);
    eventually(() ->
        node.docker().setHeartbeat(expected, cluster(node).version()) instanceof DaemonResult.Done);
    assertEquals(expected, cluster(node).heartbeat());
    assertInstanceOf(
        DaemonResult.Outdated.class,
        awaitDefiniteResult(() -> node.docker().setHeartbeat(Duration.ofSeconds(3), before)));
  }

  @Test
  void createsSwarmNetworkIdempotently() {
    List<NodePorts> nodes = swarm(SwarmRole.MANAGER, SwarmRole.MANAGER);
    assertDone(() -> nodes.get(0).docker().create(overlay(true)));
    assertDone(() -> nodes.get(1).docker().create(overlay(true)));
    assertRejected(() -> nodes.get(1).docker().create(overlay(false)));
    eventually(() -> overlay(true).equals(cluster(nodes.get(2)).networks().get(PROXY)));
  }

  @Test
  void allocatesSubnetFromSwarmPool() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    assertDone(
        () -> node.docker().create(new SwarmNetwork.Overlay(PROXY, Optional.empty(), true, false)));
    eventually(() ->
        cluster(node).networks().get(PROXY) instanceof SwarmNetwork.Overlay created
            && created.subnet().filter(POOL::contains).isPresent());
  }

  @Test
  void createsLocalRangeIdempotently() {
    NodePorts node = nodes().fresh(1).getFirst();
    MacvlanNodeConfig lan = range("192.168.77.208");
    assertDone(() -> node.docker().createRange(lan));
    assertDone(() -> node.docker().createRange(lan));
    assertRejected(() -> node.docker().createRange(range("192.168.77.212")));
    assertEquals(lan, awaitKnown(node.docker()::ranges).get(lan.name()));
  }

  private static MacvlanNodeConfig range(String first) {
    return new MacvlanNodeConfig(
        new NetworkName("lan"),
        new Subnet(new IpAddress("192.168.77.0"), 24),
        new IpAddress("192.168.77.1"),
        new InterfaceName("eth0"),
        new Subnet(new IpAddress(first), 30));
  }

  @Test
  void cannotReadOrChangeSwarmWithoutLeader() {
    List<NodePorts> nodes = swarm(SwarmRole.MANAGER, SwarmRole.MANAGER);
    NodePorts first = nodes.getFirst();
    eventually(() -> nodes.get(2).docker().cluster() instanceof Fact.Known);
    nodes().powerOff(nodes.get(1));
    nodes().powerOff(nodes.get(2));
    eventually(() -> first.docker().cluster() instanceof Fact.Unknown);
    assertEquals(Optional.empty(), member(first).swarm());
    assertInstanceOf(
        DaemonResult.Indeterminate.class, awaitResult(() -> first.docker().create(overlay(true))));
    nodes().boot(nodes.get(1));
    eventually(() -> first.docker().cluster() instanceof Fact.Known);
  }

  @Test
  void nodeIsDownAfterPowerCutAndReadyAfterBoot() {
    List<NodePorts> nodes = swarm(SwarmRole.WORKER, SwarmRole.WORKER);
    NodePorts first = nodes.get(0);
    var id = member(nodes.get(2)).id();
    nodes().powerOff(nodes.get(2));
    eventually(() -> cluster(first).node(id).orElseThrow().state() == SwarmNode.State.DOWN);
    nodes().boot(nodes.get(2));
    eventually(() -> cluster(first).node(id).orElseThrow().state() == SwarmNode.State.READY);
    assertEquals(id, member(nodes.get(2)).id());
  }

  @Test
  void restartKeepsSwarm() {
    NodePorts node = nodes().fresh(1).getFirst();
    initSwarm(node);
    SwarmId swarm = cluster(node).id();
    assertDone(node.docker()::restart);
    eventually(
        () -> node.docker().cluster().ifKnown().filter(c -> c.id().equals(swarm)).isPresent());
  }
}
