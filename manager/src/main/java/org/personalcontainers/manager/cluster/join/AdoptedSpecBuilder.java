package org.personalcontainers.manager.cluster.join;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Derives the cluster.yml that describes a hand-built cluster as it is. */
record AdoptedSpecBuilder(HandBuiltCluster cluster) {
  /** Takes everything that cannot be observed from the defaults. */
  String yaml(ClusterSpec defaults) {
    SortedMap<NodeName, NodeSpec> nodes = new TreeMap<>();
    for (var entry : cluster.members().entrySet()) {
      var name = entry.getKey();
      var member = entry.getValue();
      nodes.put(
          name,
          new NodeSpec(
              name, member.address(), member.node().labels(), member.node().availability()));
    }
    ClusterSpec spec = defaults.toBuilder().nodes(nodes).managers(managers()).build();
    for (SwarmNetwork network : cluster.swarm().networks().values()) {
      spec = withNetwork(spec, network);
    }
    return ClusterYaml.print(spec.toBuilder().storage(storage(defaults.storage())).build());
  }

  /** Workers are promoted if there are too few managers to tolerate a failure. */
  private ManagerSelection managers() {
    SortedSet<NodeName> managers = new TreeSet<>();
    cluster.members().values().stream()
        .map(HandBuiltCluster.Member::node)
        .filter(node -> node.role() == SwarmRole.MANAGER)
        .forEach(node -> managers.add(node.hostname()));
    return managers.size() % 2 == 1
            && managers.size() > ManagerSelection.countFor(cluster.members().size())
        ? new ManagerSelection.Listed(managers)
        : new ManagerSelection.Auto();
  }

  /** Leaves out the networks of stacks, and those that cluster.yml cannot describe. */
  private ClusterSpec withNetwork(ClusterSpec spec, SwarmNetwork network) {
    boolean ownedByStack =
        HandBuiltCluster.known(cluster.local(), "the stacks", cluster.swarm().stacks())
            .keySet()
            .stream()
            .anyMatch(stack -> network.name().value().startsWith(stack + "_"));
    if (ownedByStack && !spec.networks().containsKey(network.name())) {
      return spec;
    }
    Stream<NetworkSpec> candidates =
        switch (network) {
          case SwarmNetwork.Overlay overlay ->
              Stream.of(overlay.subnet(), Optional.<Subnet>empty())
                  .map(subnet ->
                      new NetworkSpec.Overlay(
                          overlay.name(),
                          subnet,
                          overlay.attachable(),
                          overlay.encrypted()
                              ? NetworkSpec.Encryption.ON
                              : NetworkSpec.Encryption.AUTO));
          case SwarmNetwork.Macvlan macvlan -> macvlan(macvlan).stream();
        };
    return candidates
        .map(candidate ->
            spec.toBuilder()
                .networks(SortedCopies.with(spec.networks(), network.name(), candidate))
                .build())
        .filter(candidate ->
            ClusterYaml.parse("cluster.yml", ClusterYaml.print(candidate))
                instanceof ClusterSpecResult.Valid)
        .findFirst()
        .orElse(spec);
  }

  /**
   * Every node must have its own range, and the ranges must be close together. Otherwise the pool
   * would contain addresses that other devices use.
   */
  private Optional<NetworkSpec> macvlan(SwarmNetwork.Macvlan network) {
    Collection<MacvlanNodeConfig> nodes = cluster.configurations(network).values();
    List<Subnet> ranges = nodes.stream().map(MacvlanNodeConfig::range).distinct().toList();
    if (ranges.size() < cluster.members().size()
        || nodes.stream()
                .map(node -> List.of(node.subnet(), node.gateway(), node.parent()))
                .distinct()
                .count()
            > 1) {
      return Optional.empty();
    }
    MacvlanNodeConfig first = nodes.iterator().next();
    Subnet pool = enclosing(first.subnet(), ranges);
    double used = ranges.stream().mapToDouble(range -> range.size().doubleValue()).sum();
    return pool.size().doubleValue() > 2 * used
        ? Optional.empty()
        : Optional.of(
            new NetworkSpec.Macvlan(
                network.name(),
                first.subnet(),
                first.gateway(),
                first.parent(),
                pool,
                new TreeMap<>(),
                Optional.of(network.configuration())));
  }

  /** Returns the smallest part of the subnet that contains all ranges. */
  private static Subnet enclosing(Subnet subnet, List<Subnet> ranges) {
    for (int half = 0; half < 2 && !ranges.contains(subnet); half++) {
      Subnet part = subnet.subrange(subnet.prefix() + 1, half);
      if (ranges.stream().allMatch(part::contains)) {
        return enclosing(part, ranges);
      }
    }
    return subnet;
  }

  /** A volume that no node mounts stays unmanaged, as does one with the block store's name. */
  private StorageSpec storage(StorageSpec defaults) {
    SortedMap<VolumeName, VolumeSpec> volumes = new TreeMap<>();
    for (GlusterVolume volume : cluster.volumes().values()) {
      mountPoint(volume).ifPresent(mount -> volumes.put(volume.name(), volume(volume, mount)));
    }
    if (volumes.isEmpty()) {
      return new StorageSpec(defaults.driver(), defaults.volumes(), Optional.of(false));
    }
    if (volumes.values().stream()
        .noneMatch(volume -> volume.mount().equals(VolumeSpec.DEFAULT_MOUNT))) {
      HostPath bricks = volumes.firstEntry().getValue().bricks();
      defaults
          .volumes()
          .forEach((name, volume) ->
              volumes.putIfAbsent(name, volume.toBuilder().bricks(bricks).build()));
    }
    return new StorageSpec(StorageSpec.Driver.GLUSTER, volumes, Optional.of(false));
  }

  private Optional<HostPath> mountPoint(GlusterVolume volume) {
    return mounts()
        .filter(
            mount -> mount.getValue().source().equals(new MountStatus.Source.Volume(volume.name())))
        .map(Map.Entry::getKey)
        .filter(path ->
            !volume.name().equals(BlockVolumeName.STORE)
                || path.equals(BlockVolumeName.STORE_MOUNT))
        .min(Comparator.comparing(path -> !path.equals(VolumeSpec.DEFAULT_MOUNT)));
  }

  private Stream<Map.Entry<HostPath, MountStatus>> mounts() {
    return cluster.members().values().stream()
        .flatMap(member -> member.mounts().entrySet().stream());
  }

  /** The standard directories are managed only if they exist, so that no owner or mode changes. */
  private VolumeSpec volume(GlusterVolume volume, HostPath mountPoint) {
    AdoptionCheck.requireSupportedLayout(cluster, volume);
    List<NodeName> hosts = volume.bricks().stream().map(cluster::host).toList();
    int replicas = hosts.size() - volume.arbiters();
    boolean hasTree =
        mounts()
            .anyMatch(mount ->
                mount.getKey().equals(mountPoint)
                    && mount.getValue().tree() == MountStatus.Tree.COMPLETE);
    return VolumeSpec.builder(volume.name(), mountPoint)
        .replicas(replicas)
        .nodes(hosts.subList(0, replicas))
        .arbiter(hosts.stream().skip(replicas).findFirst())
        .bricks(directoryForNewBricks())
        .tree(hasTree ? VolumeSpec.Layout.STANDARD : VolumeSpec.Layout.NONE)
        .build();
  }

  /** The default directory is often a brick itself. */
  private HostPath directoryForNewBricks() {
    List<HostPath> bricks =
        cluster.volumes().values().stream()
            .flatMap(volume -> volume.bricks().stream())
            .map(Brick::path)
            .toList();
    return Stream.of(VolumeSpec.DEFAULT_BRICKS, new HostPath("/gluster/bricks"))
        .filter(directory ->
            bricks.stream()
                .noneMatch(brick -> directory.isWithin(brick) || brick.isWithin(directory)))
        .findFirst()
        .orElse(new HostPath("/gluster-bricks"));
  }
}
