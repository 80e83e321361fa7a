package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FailoverSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;

/** Generates random cluster specs. */
final class SpecGenerator {
  /** Most clusters have three nodes. */
  private static final List<Integer> SIZES = List.of(1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5, 7);

  private static final List<String> LABELS = List.of("media", "disk", "zone", "arch");

  private final SimRandom random;

  SpecGenerator(SimRandom random) {
    this.random = random;
  }

  static NodeName name(int number) {
    return new NodeName("pi" + number);
  }

  static NodeSpec plain(int number) {
    return NodeSpec.of(name(number), new IpAddress("192.168.1." + (10 + number)));
  }

  ClusterSpec generate() {
    int size = random.pick(SIZES);
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    for (int number = 1; number <= size; number++) {
      nodes.put(name(number), node(number));
    }
    return ClusterSpec.builder(new ClusterName("home"), nodes)
        .managers(managers(size))
        .networks(networks())
        .firewall(firewall())
        .storage(storage(size))
        .failover(new FailoverSpec(Duration.ofSeconds(random.between(2, 12))))
        .build();
  }

  private FirewallMode firewall() {
    return random.withProbability(0.9) ? FirewallMode.ON : FirewallMode.OFF;
  }

  private NodeSpec node(int number) {
    TreeMap<LabelName, String> labels = new TreeMap<>();
    while (random.withProbability(0.3)) {
      labels.put(new LabelName(random.pick(LABELS)), "v" + random.between(1, 3));
    }
    NodeSpec plain = plain(number);
    return plain.withLabels(labels).withAvailability(availability());
  }

  private Availability availability() {
    return random.withProbability(0.8)
        ? Availability.ACTIVE
        : random.pick(List.of(Availability.values()));
  }

  private ManagerSelection managers(int size) {
    if (random.withProbability(0.8)) {
      return new ManagerSelection.Auto();
    }
    int count = size < 3 ? 1 : 3;
    TreeSet<NodeName> listed = new TreeSet<>();
    while (listed.size() < count) {
      listed.add(name(random.between(1, size)));
    }
    return new ManagerSelection.Listed(listed);
  }

  private SortedMap<NetworkName, NetworkSpec> networks() {
    TreeMap<NetworkName, NetworkSpec> networks = new TreeMap<>();
    NetworkSpec proxy = overlay("proxy_traefik", Optional.of("172.20.20.0/24"));
    networks.put(proxy.name(), proxy);
    if (random.withProbability(0.3)) {
      NetworkSpec inner = overlay("inner", Optional.empty());
      networks.put(inner.name(), inner);
    }
    if (random.withProbability(0.4)) {
      NetworkSpec lan = macvlan();
      networks.put(lan.name(), lan);
    }
    return networks;
  }

  static NetworkSpec overlay(String name, Optional<String> subnet) {
    return new NetworkSpec.Overlay(
        new NetworkName(name), subnet.map(Subnet::parse), true, NetworkSpec.Encryption.OFF);
  }

  private static NetworkSpec macvlan() {
    return new NetworkSpec.Macvlan(
        new NetworkName("lan"),
        Subnet.parse("192.168.1.0/24"),
        new IpAddress("192.168.1.1"),
        new InterfaceName("eth0"),
        Subnet.parse("192.168.1.192/26"),
        new TreeMap<>(),
        Optional.empty());
  }

  private StorageSpec storage(int size) {
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>();
    VolumeSpec docker = volume("docker", size, VolumeSpec.Layout.STANDARD);
    volumes.put(docker.name(), docker);
    if (random.withProbability(0.2)) {
      VolumeSpec media = volume("media", size, VolumeSpec.Layout.NONE);
      volumes.put(media.name(), media);
    }
    return new StorageSpec(
        size < 3 ? StorageSpec.Driver.LOCAL : StorageSpec.Driver.GLUSTER, volumes);
  }

  private VolumeSpec volume(String name, int size, VolumeSpec.Layout tree) {
    boolean hasArbiter = size >= 3 && random.withProbability(0.2);
    return VolumeSpec.builder(new VolumeName(name), new HostPath("/opt/" + name))
        .replicas(size < 3 ? 1 : (hasArbiter ? 2 : 3))
        .tree(tree)
        .arbiter(hasArbiter ? Optional.of(name(3)) : Optional.empty())
        .nodes(hasArbiter ? List.of(name(1), name(2)) : List.of())
        .build();
  }
}
