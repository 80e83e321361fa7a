package org.personalcontainers.lab.sim.oracle;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.lab.sim.oracle.Deviation.Subject;

/**
 * Compares the machines with the spec after a run has settled. It is independent of the planner.
 */
public final class ConvergenceOracle {
  private final ClusterSpec spec;
  private final SortedMap<NodeName, NodeStatus> machines;
  private final List<Deviation> deviations = new ArrayList<>();

  private ConvergenceOracle(ClusterSpec spec, SortedMap<NodeName, NodeStatus> machines) {
    this.spec = spec;
    this.machines = machines;
  }

  /** Returns all deviations on the running machines that are in the spec. */
  public static List<Deviation> deviations(
      ClusterSpec spec, SortedMap<NodeName, NodeStatus> machines) {
    TreeMap<NodeName, NodeStatus> inSpec = new TreeMap<>(machines);
    inSpec.keySet().retainAll(spec.nodes().keySet());
    ConvergenceOracle oracle = new ConvergenceOracle(spec, inSpec);
    oracle.check();
    oracle.deviations.addAll(new SwarmOracle(spec, inSpec).check());
    return oracle.deviations;
  }

  private void check() {
    for (NodeStatus status : machines.values()) {
      checkHost(status);
      spec.storage().volumes().values().forEach(volume -> checkMount(status, volume));
    }
    if (isGluster()) {
      spec.storage().volumes().values().forEach(this::checkVolume);
    }
  }

  private boolean isGluster() {
    return spec.storage().driver() == StorageSpec.Driver.GLUSTER;
  }

  private void expect(Subject subject, boolean condition, String message) {
    if (!condition) {
      deviations.add(new Deviation(subject, message));
    }
  }

  private void checkHost(NodeStatus status) {
    Subject subject = new Subject.Host(status.node());
    Optional<HostStatus> host = status.host().ifKnown();
    expect(subject, host.isPresent(), "the host status of " + status.node() + " is unknown");
    host.ifPresent(observed -> checkHost(subject, status.node(), observed));
  }

  private void checkHost(Subject subject, NodeName node, HostStatus host) {
    for (NodeSpec other : spec.nodes().values()) {
      expect(
          subject,
          other.address().equals(host.hosts().get(other.name())),
          "the hosts file of " + node + " has no correct entry for " + other.name());
    }
    checkFirewall(subject, node, host);
    spec.storage()
        .tls()
        .filter(_ -> isGluster())
        .ifPresent(enabled ->
            expect(
                subject,
                host.storageTlsOrNone().mode() == StorageTlsStatus.Mode.of(enabled),
                "Gluster on " + node + " has the wrong TLS setting"));
    expect(
        subject,
        !isGluster() || host.glusterd() == HostStatus.GlusterdUnit.CONFIGURED,
        "the glusterd unit on " + node + " is not configured");
    expect(
        subject,
        !isGluster() || dockerGids().size() == 1,
        "the docker group has different GIDs: " + dockerGids());
  }

  private Set<GroupId> dockerGids() {
    return machines.values().stream()
        .flatMap(status -> status.host().ifKnown().flatMap(HostStatus::dockerGid).stream())
        .collect(toSet());
  }

  private void checkFirewall(Subject subject, NodeName node, HostStatus host) {
    if (spec.firewall() == FirewallMode.OFF) {
      expect(subject, host.firewall().isEmpty(), node + " still has the cluster firewall");
      return;
    }
    for (NodeSpec other : spec.nodes().values()) {
      expect(
          subject,
          host.firewall().filter(allowed -> allowed.contains(other.address())).isPresent(),
          "the firewall of " + node + " blocks " + other.name());
    }
  }

  private void checkMount(NodeStatus status, VolumeSpec volume) {
    Subject subject = new Subject.Mount(volume.name(), status.node());
    String where = volume.mount() + " on " + status.node();
    Optional<MountStatus> mount =
        status.mounts().ifKnown().flatMap(mounts -> at(mounts, volume.mount()));
    expect(subject, mount.isPresent(), "nothing is mounted at " + where);
    mount.ifPresent(actual -> checkMount(subject, volume, actual, where));
  }

  private static Optional<MountStatus> at(SortedMap<HostPath, MountStatus> mounts, HostPath point) {
    return Optional.ofNullable(mounts.get(point));
  }

  private void checkMount(Subject subject, VolumeSpec volume, MountStatus mount, String where) {
    expect(subject, mount.health() == MountStatus.Health.RESPONSIVE, "the mount hangs at " + where);
    expect(subject, isSource(mount.source(), volume), mount.source() + " is mounted at " + where);
    expect(
        subject,
        volume.tree() == VolumeSpec.Layout.NONE || mount.tree() == MountStatus.Tree.COMPLETE,
        "the directory tree is incomplete at " + where);
  }

  private boolean isSource(MountStatus.Source source, VolumeSpec volume) {
    return switch (source) {
      case MountStatus.Source.Volume(var name) -> isGluster() && name.equals(volume.name());
      case MountStatus.Source.Directory(var path) ->
          !isGluster() && path.isWithin(volume.brickRoot());
      case MountStatus.Source.Other other -> false;
    };
  }

  private void checkVolume(VolumeSpec volume) {
    Subject subject = new Subject.Volume(volume.name());
    List<GlusterVolume> views =
        machines.values().stream()
            .flatMap(status -> status.volumes().ifKnown().stream())
            .flatMap(volumes -> Optional.ofNullable(volumes.get(volume.name())).stream())
            .distinct()
            .toList();
    expect(subject, !views.isEmpty(), "volume " + volume.name() + " does not exist");
    views.forEach(view -> checkVolume(subject, volume, view));
  }

  private void checkVolume(Subject subject, VolumeSpec volume, GlusterVolume observed) {
    String prefix = "volume " + volume.name() + " ";
    int arbiters = volume.arbiter().isPresent() ? 1 : 0;
    List<Brick> bricks = observed.bricks();
    spec.storage()
        .tls()
        .ifPresent(enabled ->
            expect(
                subject,
                enabled == "on".equals(observed.options().get("server.ssl")),
                prefix + "has the wrong TLS setting"));
    expect(
        subject,
        observed.state() == GlusterVolume.State.STARTED,
        prefix + "is " + observed.state());
    expect(
        subject,
        bricks.size() == volume.replicas() + arbiters,
        prefix + "has " + bricks.size() + " bricks");
    expect(
        subject,
        observed.arbiters() == arbiters,
        prefix + "has " + observed.arbiters() + " arbiters");
    expect(
        subject,
        bricks.stream().map(Brick::host).distinct().count() == bricks.size(),
        prefix + "has two bricks on one node");
    expect(
        subject,
        bricks.stream().allMatch(brick -> brick.state() == Brick.State.ONLINE),
        prefix + "has bricks that are not online");
    expect(
        subject,
        bricks.stream().allMatch(brick -> brick.path().isWithin(volume.brickRoot())),
        prefix + "has bricks outside " + volume.brickRoot());
    for (NodeName node : volume.nodes()) {
      Optional.ofNullable(machines.get(node))
          .flatMap(status -> status.pool().ifKnown())
          .ifPresent(pool ->
              expect(
                  subject,
                  bricks.stream().anyMatch(brick -> brick.host().equals(pool.self())),
                  prefix + "has no brick on " + node));
    }
    expect(subject, !observed.hasSelfHealOffline(), prefix + "has a stopped self-heal daemon");
    expect(
        subject,
        observed.pendingHeals().ifKnown().filter(pending -> pending == 0).isPresent(),
        prefix + "is not healed: " + observed.pendingHeals());
    expect(
        subject, observed.options().containsKey("auth.allow"), prefix + "has no auth.allow option");
  }
}
