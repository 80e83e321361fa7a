package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.ClusterFixture.DOCKER;
import static org.personalcontainers.core.check.ClusterFixture.PI1;
import static org.personalcontainers.core.check.ClusterFixture.PI2;
import static org.personalcontainers.core.check.ClusterFixture.PI3;
import static org.personalcontainers.core.check.ClusterFixture.PI4;
import static org.personalcontainers.core.check.ClusterFixture.SWARM;
import static org.personalcontainers.core.check.ClusterFixture.VOLUME;
import static org.personalcontainers.core.check.ClusterFixture.address;
import static org.personalcontainers.core.check.ClusterFixture.bricks;
import static org.personalcontainers.core.check.ClusterFixture.peer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/** Creates node statuses for tests. */
final class StatusFixtures {
  static final long SETTINGS_VERSION = 7;
  static final long MEMBER_VERSION = 40;

  private StatusFixtures() {}

  static NodeStatus fresh(NodeName node) {
    return NodeStatus.builder(node)
        .host(Fact.known(host()))
        .swarm(Fact.known(new SwarmMembership.Inactive()))
        .cluster(Fact.unknown("not a swarm manager"))
        .networks(Fact.known(new TreeMap<>()))
        .pool(Fact.known(new GlusterPool(peer(node), new TreeMap<>())))
        .volumes(Fact.known(new TreeMap<>()))
        .bricks(Fact.known(new TreeMap<>()))
        .mounts(Fact.known(new TreeMap<>()))
        .build();
  }

  static NodeStatus converged(NodeName node) {
    return fresh(node)
        .withSwarm(Fact.known(member(node, SwarmRole.MANAGER)))
        .withCluster(Fact.known(cluster()))
        .withPool(Fact.known(pool(node, GlusterPeer.Connection.CONNECTED)))
        .withVolumes(Fact.known(volumes(volume(GlusterVolume.State.STARTED, Fact.known(0)))))
        .withBricks(Fact.known(brickRoots(1, new BrickContent.Claimed(VOLUME), node)));
  }

  static HostStatus host() {
    TreeMap<NodeName, IpAddress> hosts = new TreeMap<>();
    List.of(PI1, PI2, PI3, PI4).forEach(node -> hosts.put(node, address(node)));
    return HostStatus.builder()
        .hosts(hosts)
        .firewall(Optional.of(new TreeSet<>(hosts.values())))
        .glusterd(HostStatus.GlusterdUnit.CONFIGURED)
        .build();
  }

  /** Returns the status without the cluster firewall. */
  static NodeStatus withoutFirewall(NodeStatus status) {
    return status.withHost(
        status.host().map(host -> host.toBuilder().firewall(Optional.empty()).build()));
  }

  static SwarmNodeId id(NodeName node) {
    return new SwarmNodeId("member-" + node);
  }

  static SwarmMembership member(NodeName node, SwarmRole role) {
    return new SwarmMembership.Member(
        id(node), role, role == SwarmRole.MANAGER ? Optional.of(SWARM) : Optional.empty());
  }

  static SwarmStatus cluster() {
    SwarmStatus cluster =
        new SwarmStatus(
            SWARM, 1, Duration.ofSeconds(2), SETTINGS_VERSION, new TreeMap<>(), new TreeMap<>());
    return cluster
        .withNode(node(PI1, SwarmRole.MANAGER, SwarmNode.State.READY))
        .withNode(node(PI2, SwarmRole.MANAGER, SwarmNode.State.READY))
        .withNode(node(PI3, SwarmRole.MANAGER, SwarmNode.State.READY));
  }

  static SwarmNode node(NodeName name, SwarmRole role, SwarmNode.State state) {
    return new SwarmNode(
        id(name),
        name,
        address(name),
        role,
        Availability.ACTIVE,
        new TreeMap<>(),
        state,
        MEMBER_VERSION);
  }

  static GlusterPool pool(NodeName self, GlusterPeer.Connection connection) {
    TreeMap<PeerId, GlusterPeer> peers = new TreeMap<>();
    for (NodeName other : List.of(PI1, PI2, PI3)) {
      if (!other.equals(self)) {
        peers.put(
            peer(other),
            new GlusterPeer(peer(other), other.value(), connection, GlusterPeer.State.IN_CLUSTER));
      }
    }
    return new GlusterPool(peer(self), peers);
  }

  static GlusterVolume volume(GlusterVolume.State state, Fact<Integer> heals) {
    List<Brick> bricks =
        bricks(1).stream()
            .map(location -> new Brick(peer(location.node()), location.path(), Brick.State.ONLINE))
            .toList();
    return GlusterVolume.builder(DOCKER, VOLUME, bricks)
        .state(state)
        .replicas(3)
        .pendingHeals(heals)
        .build();
  }

  static GlusterVolume withBrickOffline(GlusterVolume volume, NodeName node) {
    List<Brick> bricks =
        volume.bricks().stream().map(b -> b.host().equals(peer(node)) ? offline(b) : b).toList();
    return volume.toBuilder().bricks(bricks).build();
  }

  /** Returns the volume after the brick on pi3 was replaced with one on pi4. */
  static GlusterVolume withBrickReplaced() {
    BrickLocation newBrick = ClusterFixture.brick(PI4, 2);
    GlusterVolume old = volume(GlusterVolume.State.STARTED, Fact.known(0));
    List<Brick> bricks =
        List.of(
            old.bricks().get(0),
            old.bricks().get(1),
            new Brick(peer(PI4), newBrick.path(), Brick.State.ONLINE));
    return old.toBuilder().bricks(bricks).build();
  }

  private static Brick offline(Brick brick) {
    return new Brick(brick.host(), brick.path(), Brick.State.OFFLINE);
  }

  static SortedMap<VolumeName, GlusterVolume> volumes(GlusterVolume volume) {
    TreeMap<VolumeName, GlusterVolume> volumes = new TreeMap<>();
    volumes.put(volume.name(), volume);
    return volumes;
  }

  /** Returns a brick directory with the right marker. */
  static SortedMap<VolumeName, BrickRootContent> brickRoots(
      int number, BrickContent content, NodeName node) {
    BrickLocation location = ClusterFixture.brick(node, number);
    return brickRoots(number, location.id(), content);
  }

  static SortedMap<VolumeName, BrickRootContent> brickRoots(
      int number, BrickId marker, BrickContent content) {
    TreeMap<Integer, BrickId> markers = new TreeMap<>();
    markers.put(number, marker);
    TreeMap<Integer, BrickContent> contents = new TreeMap<>();
    contents.put(number, content);
    TreeMap<VolumeName, BrickRootContent> roots = new TreeMap<>();
    roots.put(DOCKER, new BrickRootContent(markers, contents));
    return roots;
  }
}
