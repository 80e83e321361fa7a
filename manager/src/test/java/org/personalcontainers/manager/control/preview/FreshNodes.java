package org.personalcontainers.manager.control.preview;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/** Creates nodes on which Docker and Gluster are installed but not configured. */
public final class FreshNodes {
  private FreshNodes() {}

  public static PlanningInput input(int nodes) {
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    spec(nodes).nodes().keySet().forEach(node -> observations.put(node, observation(node)));
    return new PlanningInput(spec(nodes), observations, Ledger.empty(new ClusterId("test")));
  }

  public static Observation.Reachable observation(NodeName node) {
    return new Observation.Reachable(status(node), List.of());
  }

  public static NodeStatus status(NodeName node) {
    HostStatus host = HostStatus.builder().build();
    GlusterPool pool = new GlusterPool(new PeerId("peer-" + node), new TreeMap<>());
    return NodeStatus.builder(node)
        .host(Fact.known(host))
        .swarm(Fact.known(new SwarmMembership.Inactive()))
        .cluster(Fact.unknown("not a swarm manager"))
        .networks(Fact.known(new TreeMap<>()))
        .pool(Fact.known(pool))
        .volumes(Fact.known(new TreeMap<>()))
        .bricks(Fact.known(new TreeMap<>()))
        .mounts(Fact.known(new TreeMap<>()))
        .build();
  }

  public static ClusterSpec spec(int count) {
    boolean replicated = count >= 3;
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    for (int i = 1; i <= count; i++) {
      NodeName name = new NodeName("pi" + i);
      nodes.put(name, NodeSpec.of(name, new IpAddress("192.168.1." + (10 + i))));
    }
    return ClusterSpec.builder(new ClusterName("home"), nodes)
        .networks(networks())
        .storage(storage(replicated))
        .build();
  }

  private static SortedMap<NetworkName, NetworkSpec> networks() {
    TreeMap<NetworkName, NetworkSpec> networks = new TreeMap<>();
    NetworkName proxy = new NetworkName("proxy_traefik");
    NetworkName lan = new NetworkName("lan");
    networks.put(
        proxy,
        new NetworkSpec.Overlay(
            proxy, Optional.of(Subnet.parse("172.20.20.0/24")), true, NetworkSpec.Encryption.AUTO));
    networks.put(
        lan,
        new NetworkSpec.Macvlan(
            lan,
            Subnet.parse("192.168.1.0/24"),
            new IpAddress("192.168.1.1"),
            new InterfaceName("eth0"),
            Subnet.parse("192.168.1.208/28"),
            new TreeMap<>(),
            Optional.empty()));
    return networks;
  }

  private static StorageSpec storage(boolean replicated) {
    VolumeName name = new VolumeName("docker");
    VolumeSpec volume =
        VolumeSpec.builder(name, new HostPath("/opt/docker")).replicas(replicated ? 3 : 1).build();
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>();
    volumes.put(name, volume);
    return new StorageSpec(
        replicated ? StorageSpec.Driver.GLUSTER : StorageSpec.Driver.LOCAL, volumes);
  }
}
