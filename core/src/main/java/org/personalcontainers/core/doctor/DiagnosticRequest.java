package org.personalcontainers.core.doctor;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;

/**
 * What a cluster expects of one node. Unlike the spec, it contains no settings of stacks.
 *
 * @param subnets the subnets of the overlay networks
 * @param mounts the mount points of the volumes
 * @param modules the kernel modules without which the node cannot be set up
 * @param ingress whether the node accepts external requests
 */
public record DiagnosticRequest(
    SortedMap<NetworkName, Subnet> subnets,
    SortedSet<HostPath> mounts,
    SortedSet<String> modules,
    boolean ingress) {
  public static DiagnosticRequest of(ClusterSpec spec, NodeName node) {

    SortedMap<NetworkName, Subnet> subnets = new TreeMap<>();
    for (NetworkSpec network : spec.networks().values()) {
      if (network instanceof NetworkSpec.Overlay overlay) {
        overlay.subnet().ifPresent(subnet -> subnets.put(overlay.name(), subnet));
      }
    }
    SortedSet<HostPath> mounts = new TreeSet<>();
    spec.storage().volumes().values().forEach(volume -> mounts.add(volume.mount()));
    SortedSet<String> modules = new TreeSet<>();
    if (spec.firewall() == FirewallMode.ON) {
      modules.add("nf_tables");
    }
    if (spec.storage().driver() == StorageSpec.Driver.GLUSTER) {
      modules.add("fuse");
    }
    return new DiagnosticRequest(subnets, mounts, modules, spec.ingress().isIngressNode(node));
  }

  /** Assumes the defaults of cluster.yml and the mounts that the node has. */
  public static DiagnosticRequest withoutSpec(NodeStatus status) {
    return new DiagnosticRequest(
        new TreeMap<>(Map.of(new NetworkName("proxy_traefik"), NetworkSpec.INGRESS_SUBNET)),
        new TreeSet<>(status.mounts().ifKnown().map(SortedMap::keySet).orElse(Set.of())),
        new TreeSet<>(Set.of("nf_tables")),
        true);
  }
}
