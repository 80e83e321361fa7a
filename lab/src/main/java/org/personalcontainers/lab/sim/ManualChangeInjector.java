package org.personalcontainers.lab.sim;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.lab.sim.WorldAdapter.ChangeResult;
import org.personalcontainers.lab.sim.world.Machine;
import org.personalcontainers.lab.sim.world.World;

/** Applies the changes that an operator makes on a machine without pcctl. */
final class ManualChangeInjector {
  private final World world;
  private final Machine machine;

  ManualChangeInjector(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  ChangeResult apply(ScenarioEvent.Change change) {
    return switch (change) {
      case LABELS_REMOVED ->
          update((docker, node) -> docker.relabel(node.id(), node.labels(), new TreeMap<>()));
      case DEMOTED ->
          update((docker, node) ->
              docker.update(
                  node.id(), new SwarmNodeUpdate.ToRole(SwarmRole.WORKER), node.version()));
      case HOSTS_EDITED -> toResult(machine.host().writeHosts(new TreeMap<>()));
      case FIREWALL_REMOVED -> {
        machine.manually().removeFirewall();
        yield ChangeResult.CHANGED;
      }
      case NETWORK_DELETED -> deleteNetwork();
      case VOLUME_STOPPED -> stopVolume();
      case UNMOUNTED -> atMount(machine.manually()::unmount);
      case TREE_REMOVED -> atMount(machine.manually()::removeTree);
      case MOUNT_CRASHED -> atMount(this::killClients);
      case MOUNT_SLOW -> atMount(point -> machine.slowDownMount(point, Duration.ofSeconds(40)));
      case BRICKS_CRASHED -> {
        machine.crashBricks();
        yield ChangeResult.CHANGED;
      }
      case GLUSTERD_CRASHED -> {
        machine.crashGlusterd();
        yield ChangeResult.CHANGED;
      }
      case HANDSHAKE_INTERRUPTED -> interruptHandshake();
      case DOCKER_RESTARTED -> {
        machine.restartDocker();
        yield ChangeResult.CHANGED;
      }
    };
  }

  /** Updates this machine's swarm node through the first manager that responds. */
  private ChangeResult update(BiFunction<DockerDaemon, SwarmNode, DaemonResult> change) {
    for (Machine other : world.machines().values()) {
      Optional<SwarmStatus> cluster = other.docker().cluster().ifKnown();
      if (cluster.isPresent()) {
        Optional<SwarmNode> member =
            cluster.get().nodes().values().stream()
                .filter(node -> node.hostname().equals(machine.name()))
                .findFirst();
        return member
            .map(node -> toResult(change.apply(other.docker(), node)))
            .orElse(ChangeResult.UNCHANGED);
      }
    }
    return ChangeResult.UNCHANGED;
  }

  private ChangeResult deleteNetwork() {
    Optional<SwarmStatus> cluster = machine.docker().cluster().ifKnown();
    if (cluster.isEmpty() || cluster.get().networks().isEmpty()) {
      return ChangeResult.UNCHANGED;
    }
    machine.manually().removeNetwork(cluster.get().networks().firstKey());
    return ChangeResult.CHANGED;
  }

  private ChangeResult stopVolume() {
    Optional<SortedMap<VolumeName, GlusterVolume>> volumes = machine.gluster().volumes().ifKnown();
    if (volumes.isEmpty() || volumes.get().isEmpty()) {
      return ChangeResult.UNCHANGED;
    }
    machine.manually().stopVolume(volumes.get().firstKey());
    return ChangeResult.CHANGED;
  }

  private ChangeResult interruptHandshake() {
    Optional<GlusterPool> pool = machine.gluster().pool().ifKnown();
    if (pool.isEmpty() || pool.get().peers().isEmpty()) {
      return ChangeResult.UNCHANGED;
    }
    machine.manually().interruptHandshake(pool.get().peers().firstKey());
    return ChangeResult.CHANGED;
  }

  /**
   * Simulates pkill glusterfs: the mount's client and the self-heal daemon are the same executable.
   */
  private void killClients(HostPath point) {
    machine.crashMount(point);
    machine.manually().killSelfHealDaemon();
  }

  private ChangeResult atMount(Consumer<HostPath> action) {
    Optional<SortedMap<HostPath, MountStatus>> mounts = machine.host().mounts().ifKnown();
    if (mounts.isEmpty() || mounts.get().isEmpty()) {
      return ChangeResult.UNCHANGED;
    }
    action.accept(mounts.get().firstKey());
    return ChangeResult.CHANGED;
  }

  private static ChangeResult toResult(DaemonResult result) {
    return switch (result) {
      case DaemonResult.Done done -> ChangeResult.CHANGED;
      case DaemonResult.Rejected rejected -> ChangeResult.UNCHANGED;
      case DaemonResult.Busy busy -> ChangeResult.UNCHANGED;
      case DaemonResult.Outdated outdated -> ChangeResult.UNCHANGED;
      case DaemonResult.Indeterminate indeterminate -> ChangeResult.UNCHANGED;
    };
  }
}
