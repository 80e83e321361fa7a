package org.personalcontainers.lab.bench;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;

/** Generates a cluster spec with a given number of nodes and the same number of stacks. */
final class LargeSpec {
  private static final Subnet POOL = Subnet.parse("10.64.0.0/14");

  private LargeSpec() {}

  static ClusterSpec of(int count) {
    return ClusterSpec.builder(new ClusterName("bench"), nodes(count))
        .managers(new ManagerSelection.Listed(new TreeSet<>(List.of(name(0), name(1), name(2)))))
        .networks(networks())
        .storage(storage())
        .stacks(stacks(count))
        .build();
  }

  static NodeName name(int index) {
    return new NodeName("n%05d".formatted(index));
  }

  static BrickId brick(NodeName node) {
    return new BrickId("bench/docker/" + node + "/1");
  }

  /** The prefix length of a node's IP range. The pool has room for four addresses per node. */
  static int rangePrefix() {
    return 30;
  }

  static SortedMap<LabelName, String> labels() {
    TreeMap<LabelName, String> labels = new TreeMap<>();
    labels.put(new LabelName("disk"), "ssd");
    return labels;
  }

  static IpAddress address(int index) {
    return new IpAddress("10.1." + (index / 250) + "." + (1 + index % 250));
  }

  private static SortedMap<NodeName, NodeSpec> nodes(int count) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      nodes.put(name(i), NodeSpec.of(name(i), address(i)).withLabels(labels()));
    }
    return nodes;
  }

  static NetworkSpec.Macvlan lan() {
    return new NetworkSpec.Macvlan(
        new NetworkName("lan"),
        Subnet.parse("10.64.0.0/10"),
        new IpAddress("10.127.255.254"),
        new InterfaceName("eth0"),
        POOL,
        new TreeMap<>(),
        Optional.empty());
  }

  private static SortedMap<NetworkName, NetworkSpec> networks() {
    NetworkName proxy = new NetworkName("proxy_traefik");
    TreeMap<NetworkName, NetworkSpec> networks = new TreeMap<>();
    networks.put(
        proxy,
        new NetworkSpec.Overlay(
            proxy, Optional.of(Subnet.parse("172.20.20.0/24")), true, NetworkSpec.Encryption.OFF));
    networks.put(lan().name(), lan());
    return networks;
  }

  static VolumeSpec volume() {
    return VolumeSpec.builder(new VolumeName("docker"), new HostPath("/opt/docker")).build();
  }

  private static StorageSpec storage() {
    TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>();
    volumes.put(volume().name(), volume());
    return new StorageSpec(StorageSpec.Driver.GLUSTER, volumes);
  }

  private static SortedMap<StackName, StackSpec> stacks(int count) {
    TreeMap<StackName, StackSpec> stacks = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      StackName name = new StackName("stack" + i);
      stacks.put(name, new StackSpec(name, new TreeMap<>()));
    }
    return stacks;
  }
}
