package org.personalcontainers.manager.cluster.join;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.plan.AdoptedBrickCheck;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/**
 * Refuses an adoption that would interrupt a service or move data, and layouts that the cluster
 * cannot manage. Every method throws an {@link InvalidValueException} with the cause and the fix.
 */
record AdoptionCheck(HandBuiltCluster cluster, ClusterSpec spec) {
  /** The options under which adoption would stop bricks or disconnect clients, and their values. */
  private static final Map<String, Pattern> UNSUPPORTED_OPTIONS =
      Map.of(
          "cluster.server-quorum-type", Pattern.compile("server"),
          "server.ssl", Pattern.compile("on|yes|true|enable|1"));

  void run() {
    if (spec.storage().tls().orElse(false)) {
      throw refuse(
          "turning on storage TLS would stop the services",
          "set tls: false under storage in cluster.yml, and change it after the adoption");
    }
    cluster.members().forEach(this::checkNode);
    cluster.peers().forEach(this::checkPeer);
    for (VolumeSpec desired : spec.storage().volumes().values()) {
      GlusterVolume volume = cluster.volumes().get(desired.name());
      if (volume != null) {
        requireSupportedLayout(cluster, volume);
        checkMatches(desired, volume);
        checkHealth(volume);
      }
      cluster.members().values().forEach(member -> checkMount(member, desired, volume != null));
    }
    cluster.volumes().values().forEach(AdoptionCheck::checkOptions);
    AdoptedBrickCheck.check(cluster.ledger(new ClusterId("dry-run"), spec), spec)
        .ifPresent(problem -> {
          throw problem;
        });
  }

  private static InvalidValueException refuse(String problem, String remedy) {
    return new InvalidValueException("cannot adopt: " + problem, remedy);
  }

  private void checkNode(NodeName name, HandBuiltCluster.Member member) {
    NodeSpec node = spec.nodes().get(name);
    if (node == null || !node.address().equals(member.address())) {
      throw refuse(
          "swarm node %s is not in cluster.yml with its address".formatted(name),
          "add under nodes: %s: {address: %s}".formatted(name, member.address()));
    }
    for (IpAddress client :
        member.usage().map(HostFacts.GlusterUsage::clients).orElseGet(TreeSet::new)) {
      if (spec.nodes().values().stream().noneMatch(other -> other.address().equals(client))) {
        throw refuse(
            "%s is connected to Gluster on %s, but only the addresses of nodes will have access"
                .formatted(client, name),
            "unmount the volumes on that machine, or join it to the swarm; a separate storage network is not supported");
      }
    }
  }

  private void checkPeer(HandBuiltCluster.Member member) {
    NodeStatus status = member.status();
    GlusterPool pool = HandBuiltCluster.known(status, "the Gluster pool", status.pool());
    List<PeerId> members = cluster.peers().stream().map(HandBuiltCluster.Member::peer).toList();
    for (GlusterPeer peer : pool.peers().values()) {
      if (!members.contains(peer.id())
          || peer.state() != GlusterPeer.State.IN_CLUSTER
          || peer.connection() != GlusterPeer.Connection.CONNECTED) {
        throw refuse(
            "Gluster peer %s is not a node of the swarm, or is not connected to %s"
                .formatted(peer.hostname(), status.node()),
            "start glusterd on it and join it to the swarm; if it no longer exists, run: gluster peer detach "
                + peer.hostname());
      }
    }
    if (pool.peers().size() + 1 < members.size()) {
      throw refuse(
          "the nodes belong to several Gluster pools",
          "adoption supports one pool; to see its members, run on each node: gluster pool list");
    }
  }

  static void requireSupportedLayout(HandBuiltCluster cluster, GlusterVolume volume) {
    String subject = "volume " + volume.name();
    if (volume.replicas() != volume.bricks().size()) {
      throw refuse(
          subject + " is distributed or dispersed, so no brick has all files",
          "copy its files to a replica 3 volume; to leave it unmanaged, use --file with a cluster.yml that omits it");
    }
    if (volume.replicas() % 2 == 0) {
      throw refuse(
          "%s has %d replicas, which risks split-brain".formatted(subject, volume.replicas()),
          "add a brick on another node: gluster volume add-brick %s replica %d NODE:PATH"
              .formatted(volume.name(), volume.replicas() + 1));
    }
    Set<NodeName> hosts = new HashSet<>();
    for (Brick brick : volume.bricks()) {
      NodeName host = cluster.host(brick);
      if (!hosts.add(host)) {
        throw refuse(
            "%s has two bricks on %s, so it does not survive the loss of that node"
                .formatted(subject, host),
            "move one to another node: gluster volume replace-brick %s %s:%s NODE:PATH commit force"
                .formatted(volume.name(), host, brick.path()));
      }
    }
  }

  private void checkMatches(VolumeSpec desired, GlusterVolume volume) {
    List<NodeName> hosts = volume.bricks().stream().map(cluster::host).toList();
    List<NodeName> replicas = hosts.subList(0, hosts.size() - volume.arbiters());
    if (spec.storage().driver() != StorageSpec.Driver.GLUSTER
        || desired.replicas() != replicas.size()
        || !replicas.containsAll(desired.nodes())
        || !desired.arbiter().equals(hosts.stream().skip(replicas.size()).findFirst())) {
      throw refuse(
          "volume %s does not have the driver, replicas, nodes and arbiter in cluster.yml"
              .formatted(volume.name()),
          "adoption moves no data; use the values from pcctl cluster adopt --dry-run, and change them afterwards");
    }
  }

  private void checkHealth(GlusterVolume volume) {
    for (Brick brick : volume.bricks()) {
      NodeStatus host = Objects.requireNonNull(cluster.members().get(cluster.host(brick))).status();
      BrickRootContent root =
          HandBuiltCluster.known(host, "its bricks", host.bricks()).get(volume.name());
      if (!brick.isOnline()
          || root == null
          || !BrickId.adopted(volume.id()).equals(root.markers().get(BrickLocation.ADOPTED))) {
        throw refuse(
            "brick %s:%s of volume %s is offline or has lost its contents"
                .formatted(host.node(), brick.path(), volume.name()),
            "mount its disk, then run: gluster volume start %s force".formatted(volume.name()));
      }
    }
    HandBuiltCluster.known(
        cluster.storageReporter(),
        "volume " + volume.name() + " for split-brain",
        volume.pendingHeals());
    if (cluster.peers().stream()
        .flatMap(member -> member.usage().stream())
        .anyMatch(usage -> usage.splitBrain().contains(volume.name()))) {
      throw refuse(
          "volume %s has files in split-brain".formatted(volume.name()),
          "list them with \"gluster volume heal %1$s info split-brain\", and keep one copy of each with \"gluster volume heal %1$s split-brain source-brick NODE:PATH FILE\""
              .formatted(volume.name()));
    }
  }

  private static void checkOptions(GlusterVolume volume) {
    for (var entry : volume.options().entrySet()) {
      var option = entry.getKey();
      var value = entry.getValue();
      Pattern unsupported = UNSUPPORTED_OPTIONS.get(option);
      if (unsupported != null && unsupported.matcher(value).matches()) {
        throw refuse(
            "volume %s has the unsupported option %s: %s".formatted(volume.name(), option, value),
            "to turn it off, run: gluster volume reset %s %s".formatted(volume.name(), option));
      }
    }
  }

  /** A new mount would restart the containers that use the directory underneath it. */
  private static void checkMount(
      HandBuiltCluster.Member member, VolumeSpec desired, boolean exists) {
    NodeName node = member.node().hostname();
    MountStatus mount = member.mounts().get(desired.mount());
    if (mount != null && !mount.source().equals(new MountStatus.Source.Volume(desired.name()))) {
      throw refuse(
          "another file system than volume %s is mounted at %s on %s"
              .formatted(desired.name(), desired.mount(), node),
          "mount the same volume there on all nodes; its name can contain only lower-case letters, digits, - and _");
    }
    if (exists && (mount == null || !mount.isResponsive())) {
      throw refuse(
          "volume %s is not mounted at %s on %s, or does not respond"
              .formatted(desired.name(), desired.mount(), node),
          "mount it there, and try again after 30 seconds");
    }
  }
}
