package org.personalcontainers.lab.sim.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.personalcontainers.agent.executor.StepExecutor;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/** Simulated machines pi1, pi2, ... with the agent's real observer and step executor. */
final class WorldFixture {
  static final VolumeName DOCKER = new VolumeName("docker");
  static final HostPath ROOT = new HostPath("/gluster/volumes/docker");
  static final HostPath MOUNT_POINT = new HostPath("/opt/docker");

  final World world;

  WorldFixture(int size, EffectListener effectListener) {
    world = new World(effectListener);
    for (int number = 1; number <= size; number++) {
      world.add(pi(number), address(number));
    }
  }

  static WorldFixture fresh() {
    return new WorldFixture(3, EffectListener.NONE);
  }

  static NodeName pi(int number) {
    return new NodeName("pi" + number);
  }

  static IpAddress address(int number) {
    return new IpAddress("192.168.1." + (10 + number));
  }

  Machine machine(int number) {
    return world.machine(pi(number));
  }

  NodeStatus observe(int number) {
    Machine m = machine(number);
    return new SequentialStatusCollector(m.name(), m.docker(), m.gluster(), m.host()).observe();
  }

  StepResult execute(NodeStep step) {
    return execute(step, StepPayload.NONE);
  }

  StepResult execute(NodeStep step, StepPayload payload) {
    Machine m = world.machine(step.node());
    return new StepExecutor(
            m.name(),
            m.docker(),
            m.gluster(),
            m.host(),
            (via, swarm, role) -> world.machine(via).docker().joinToken(swarm, role),
            payload)
        .execute(step);
  }

  void assertDone(NodeStep step) {
    assertEquals(new StepResult.Done(), execute(step), step.toString());
    world.advance(world.machine(step.node()).takeElapsed());
    world.advance(Duration.ofSeconds(1));
  }

  /** Advances the clock until the condition holds. */
  void eventually(Duration timeout, BooleanSupplier condition) {
    Duration end = world.now().plus(timeout);
    while (!condition.getAsBoolean()) {
      if (world.now().compareTo(end) > 0) {
        fail("condition not met within " + timeout);
      }
      world.advance(Duration.ofMillis(500));
    }
  }

  static <T> T known(Fact<T> fact) {
    return switch (fact) {
      case Fact.Known<T>(T value) -> value;
      case Fact.Unknown<T>(String reason) -> fail("unknown: " + reason);
    };
  }

  static <K, V> V at(Map<K, V> map, K key) {
    return Objects.requireNonNull(map.get(key), () -> "no " + key + " in " + map);
  }

  SwarmStatus swarm(int via) {
    return known(observe(via).cluster());
  }

  SwarmNode member(int via, int number) {
    SwarmMembership.Member member = (SwarmMembership.Member) known(observe(number).swarm());
    return swarm(via).node(member.id()).orElseThrow();
  }

  PeerId peer(int number) {
    return known(observe(number).pool()).self();
  }

  GlusterVolume volume(int via) {
    return at(known(observe(via).volumes()), DOCKER);
  }

  static BrickLocation location(int node, int number) {
    return new BrickLocation(pi(node), ROOT, number, new BrickId("brick-" + node + "-" + number));
  }

  int size() {
    return world.machines().size();
  }

  void writeHosts() {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    world.machines().values().forEach(m -> hosts.put(m.name(), m.address()));
    hosts.keySet().forEach(name -> assertDone(new HostStep.WriteHosts(name, hosts)));
    hosts
        .keySet()
        .forEach(
            name -> assertDone(new HostStep.WriteFirewall(name, new TreeSet<>(hosts.values()))));
    hosts.keySet().forEach(name -> assertDone(new HostStep.ConfigureGlusterd(name)));
  }

  void createSwarm(int managers) {
    assertDone(new DaemonStep.InitSwarm(pi(1), address(1), DaemonStep.InitSwarm.DEFAULT_POOL));
    for (int number = 2; number <= size(); number++) {
      assertDone(join(number, number <= managers ? SwarmRole.MANAGER : SwarmRole.WORKER));
    }
  }

  DaemonStep.JoinSwarm join(int number, SwarmRole role) {
    SwarmId swarm = swarm(1).id();
    return new DaemonStep.JoinSwarm(pi(number), address(number), swarm, role, pi(1), address(1));
  }

  void createPool() {
    for (int number = 2; number <= size(); number++) {
      assertDone(new PoolStep.ProbePeer(pi(1), pi(number), peer(number)));
    }
    world.advance(Duration.ofSeconds(3));
  }

  void createVolume() {
    List<BrickLocation> locations =
        IntStream.rangeClosed(1, size()).mapToObj(n -> location(n, 1)).toList();
    locations.forEach(p -> assertDone(new StorageStep.CreateBrick(p.node(), DOCKER, p)));
    assertDone(new VolumeStep.CreateVolume(pi(1), DOCKER, locations, 0, options("on")));
    assertDone(new VolumeStep.StartVolume(pi(1), DOCKER, volume(1).id()));
    List<NodeName> servers = List.copyOf(world.machines().keySet());
    servers.forEach(name ->
        assertDone(
            new MountStep.MountVolume(
                name, DOCKER, MOUNT_POINT, new MountStatus.Source.Volume(DOCKER), servers)));
    servers.forEach(name ->
        assertDone(
            new MountStep.CreateDirectories(
                name, DOCKER, MOUNT_POINT, VolumeSpec.Layout.STANDARD)));
  }

  static SortedMap<String, String> options(String value) {
    TreeMap<String, String> options = new TreeMap<>();
    options.put("network.ping-timeout", "5");
    options.put("some.option", value);
    return options;
  }

  static WorldFixture converged() {
    WorldFixture cluster = fresh();
    cluster.build();
    return cluster;
  }

  void build() {
    writeHosts();
    createSwarm(3);
    createPool();
    createVolume();
    world.advance(Duration.ofSeconds(5));
  }
}
