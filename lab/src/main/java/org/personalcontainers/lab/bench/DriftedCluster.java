package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/**
 * An existing cluster in which every second node has drifted from the spec, so that all resource
 * planners but one have work. The exception is local directories, which belong to a different
 * storage driver.
 */
final class DriftedCluster {
  private static final SwarmId SWARM = new SwarmId("swarm");
  private static final VolumeId VOLUME = new VolumeId("volume");

  /** The GID that owns the volume's files, and the differing GID of a drifted node. */
  private static final GroupId GROUP = new GroupId(103);

  private static final GroupId OTHER_GROUP = new GroupId(995);

  private final ClusterSpec spec;
  private final List<NodeName> names;
  private final VolumeSpec volume;
  private final NetworkSpec.Macvlan lan;
  private final SortedMap<NodeName, Subnet> ranges;
  private final SortedMap<NodeName, IpAddress> hosts;
  private final SortedSet<IpAddress> addresses;
  private final SwarmStatus swarmStatus;

  private DriftedCluster(int nodes) {
    this.spec = LargeSpec.of(nodes);
    this.names = List.copyOf(spec.nodes().keySet());
    this.volume = LargeSpec.volume();
    this.lan = LargeSpec.lan();
    this.ranges = ranges();
    this.hosts = hosts();
    this.addresses = SortedCopies.copy(hosts.values());
    this.swarmStatus = swarmStatus();
  }

  static PlanningInput of(int nodes) {
    DriftedCluster drifted = new DriftedCluster(nodes);
    return new PlanningInput(drifted.spec, drifted.observations(), drifted.ledger());
  }

  private boolean hasDrifted(int index) {
    return index % 2 == 1;
  }

  private static PeerId peer(NodeName node) {
    return new PeerId("peer-" + node);
  }

  private static SwarmNodeId member(NodeName node) {
    return new SwarmNodeId("member-" + node);
  }

  /** Half of the ranges are not assigned yet. */
  private SortedMap<NodeName, Subnet> ranges() {
    TreeMap<NodeName, Subnet> assigned = new TreeMap<>();
    int prefix = LargeSpec.rangePrefix();
    for (int i = 0; i < names.size(); i += 2) {
      assigned.put(names.get(i), lan.pool().subrange(prefix, i));
    }
    return SortedCopies.copy(assigned);
  }

  private SortedMap<NodeName, IpAddress> hosts() {
    TreeMap<NodeName, IpAddress> all = new TreeMap<>();
    spec.nodes().values().forEach(node -> all.put(node.name(), node.address()));
    return SortedCopies.copy(all);
  }

  /**
   * Has one extra entry and none missing, because a volume is not mounted while its servers cannot
   * be resolved.
   */
  private SortedMap<NodeName, IpAddress> oldHosts() {
    TreeMap<NodeName, IpAddress> old = new TreeMap<>(hosts);
    old.put(new NodeName("removed"), new IpAddress("192.0.2.1"));
    return old;
  }

  private List<NodeName> brickNodes() {
    return names.subList(0, 3);
  }

  private List<BrickLocation> brickLocations() {
    return brickNodes().stream()
        .map(node -> new BrickLocation(node, volume.brickRoot(), 1, LargeSpec.brick(node)))
        .toList();
  }

  private Ledger ledger() {
    TreeMap<NodeName, PeerId> peers = new TreeMap<>();
    brickNodes().forEach(node -> peers.put(node, peer(node)));
    TreeMap<NetworkName, SortedMap<NodeName, Subnet>> assigned = new TreeMap<>();
    assigned.put(lan.name(), ranges);
    TreeMap<VolumeName, VolumeRecord> volumes = new TreeMap<>();
    volumes.put(
        volume.name(), new VolumeRecord.Created(VOLUME, brickLocations(), Optional.empty()));
    return new Ledger(
        new ClusterId("bench"),
        1,
        new SwarmRecord.Created(SWARM),
        peers,
        assigned,
        volumes,
        new TreeSet<>());
  }

  private SwarmStatus swarmStatus() {
    TreeMap<SwarmNodeId, SwarmNode> nodes = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      if (isMember(i)) {
        SwarmNode node = swarmNode(i);
        nodes.put(node.id(), node);
      }
    }
    TreeMap<NetworkName, SwarmNetwork> networks = new TreeMap<>();
    return new SwarmStatus(SWARM, 1, Duration.ofSeconds(5), 1, nodes, networks);
  }

  /**
   * A drifted node has either the wrong availability or no label, because only one property is
   * changed at a time.
   */
  private SwarmNode swarmNode(int index) {
    NodeName name = names.get(index);
    return new SwarmNode(
        member(name),
        name,
        LargeSpec.address(index),
        index < 3 ? SwarmRole.MANAGER : SwarmRole.WORKER,
        index % 8 == 1 ? Availability.PAUSE : Availability.ACTIVE,
        index % 8 == 5 ? new TreeMap<>() : LargeSpec.labels(),
        SwarmNode.State.READY,
        1);
  }

  private SortedMap<NodeName, Observation> observations() {
    Fact<HostStatus> current = Fact.known(host(hosts, Optional.of(addresses), GROUP));
    Optional<SortedSet<IpAddress>> noAddresses = Optional.of(new TreeSet<>());
    Fact<HostStatus> drifted = Fact.known(host(oldHosts(), noAddresses, OTHER_GROUP));
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    for (int i = 0; i < names.size(); i++) {
      NodeStatus status = status(i, hasDrifted(i) ? drifted : current);
      observations.put(names.get(i), new Observation.Reachable(status, List.of()));
    }
    return observations;
  }

  private static HostStatus host(
      SortedMap<NodeName, IpAddress> hosts,
      Optional<SortedSet<IpAddress>> firewall,
      GroupId group) {
    return HostStatus.builder()
        .hosts(hosts)
        .firewall(firewall)
        .glusterd(HostStatus.GlusterdUnit.CONFIGURED)
        .dockerGid(Optional.of(group))
        .build();
  }

  private NodeStatus status(int index, Fact<HostStatus> host) {
    NodeName name = names.get(index);
    boolean isMember = isMember(index);
    return NodeStatus.builder(name)
        .host(host)
        .swarm(Fact.known(isMember ? membership(index) : new SwarmMembership.Inactive()))
        .cluster(index < 3 ? Fact.known(swarmStatus) : Fact.unknown("not a swarm manager"))
        .networks(Fact.known(networks(index)))
        .pool(
            index < 3
                ? Fact.known(pool(name))
                : Fact.known(new GlusterPool(peer(name), new TreeMap<>())))
        .volumes(Fact.known(index < 3 ? volumes() : new TreeMap<>()))
        .bricks(Fact.known(index < 3 ? bricks(name) : new TreeMap<>()))
        .mounts(Fact.known(hasDrifted(index) ? new TreeMap<>() : mounts()))
        .build();
  }

  /** Every fourth node has not joined yet. */
  private static boolean isMember(int index) {
    return index % 4 != 3;
  }

  private SwarmMembership membership(int index) {
    boolean isManager = index < 3;
    return new SwarmMembership.Member(
        member(names.get(index)),
        isManager ? SwarmRole.MANAGER : SwarmRole.WORKER,
        isManager ? Optional.of(SWARM) : Optional.empty());
  }

  private SortedMap<NetworkName, MacvlanNodeConfig> networks(int index) {
    TreeMap<NetworkName, MacvlanNodeConfig> networks = new TreeMap<>();
    Subnet range = ranges.get(names.get(index));
    if (range != null && index % 4 == 0) {
      NetworkName name = new NetworkName(lan.name() + "-range");
      networks.put(
          name, new MacvlanNodeConfig(name, lan.subnet(), lan.gateway(), lan.parent(), range));
    }
    return networks;
  }

  private GlusterPool pool(NodeName self) {
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    for (NodeName other : brickNodes()) {
      if (!other.equals(self)) {
        PeerId id = peer(other);
        peers.put(
            id,
            new GlusterPeer(
                id, other.value(), GlusterPeer.Connection.CONNECTED, GlusterPeer.State.IN_CLUSTER));
      }
    }
    return new GlusterPool(peer(self), peers);
  }

  /** One brick is offline, and the volume has Gluster's default options. */
  private SortedMap<VolumeName, GlusterVolume> volumes() {
    List<Brick> bricks =
        brickLocations().stream()
            .map(location ->
                new Brick(
                    peer(location.node()),
                    location.path(),
                    location.node().equals(names.get(1))
                        ? Brick.State.OFFLINE
                        : Brick.State.ONLINE))
            .toList();
    TreeMap<VolumeName, GlusterVolume> volumes = new TreeMap<>();
    volumes.put(
        volume.name(),
        GlusterVolume.builder(volume.name(), VOLUME, bricks)
            .replicas(3)
            .pendingHeals(Fact.known(7))
            .build());
    return volumes;
  }

  private SortedMap<VolumeName, BrickRootContent> bricks(NodeName node) {
    TreeMap<Integer, BrickId> markers = new TreeMap<>();
    TreeMap<Integer, BrickContent> contents = new TreeMap<>();
    markers.put(1, LargeSpec.brick(node));
    contents.put(1, new BrickContent.Claimed(VOLUME));
    TreeMap<VolumeName, BrickRootContent> roots = new TreeMap<>();
    roots.put(volume.name(), new BrickRootContent(markers, contents));
    return roots;
  }

  private SortedMap<HostPath, MountStatus> mounts() {
    TreeMap<HostPath, MountStatus> mounts = new TreeMap<>();
    mounts.put(
        volume.mount(),
        new MountStatus(
            new MountStatus.Source.Volume(volume.name()),
            MountStatus.Health.RESPONSIVE,
            MountStatus.Tree.COMPLETE));
    return mounts;
  }
}
