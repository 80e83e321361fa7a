package org.personalcontainers.lab.sim;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * Checks whether a machine's disks can be destroyed without losing a quorum or the last replica of
 * any data.
 */
final class DiskLossSafetyCheck {
  private final SimulationContext context;

  DiskLossSafetyCheck(SimulationContext context) {
    this.context = context;
  }

  boolean canLoseDisks(NodeName name) {
    SimNode node = context.nodes().get(name);
    return node.isOn()
        && context.store().canLose(node)
        && canLoseSwarmNode(name)
        && canLoseBricks(name);
  }

  /** Returns true if a majority of the swarm managers is up without this node. */
  boolean canLoseSwarmNode(NodeName name) {
    NodeStatus status = context.machines().observe(name);
    return switch (status
        .swarm()
        .ifKnown()
        .orElse(new SwarmMembership.Pending("Docker does not respond"))) {
      case SwarmMembership.Inactive inactive -> true;
      case SwarmMembership.Member(var id, SwarmRole role, var swarm, _) ->
          context.machines().world().swarmSurvivesLossOf(name)
              && (role == SwarmRole.WORKER || othersHaveQuorum(name));
      case SwarmMembership.Pending pending -> false;
      case SwarmMembership.ClockSkew clockSkew -> false;
      case SwarmMembership.RolledBack rolledBack -> false;
    };
  }

  boolean isNotManager(NodeName name) {
    return context.machines().observe(name).swarm().ifKnown().stream()
        .anyMatch(membership ->
            membership instanceof SwarmMembership.Inactive
                || (membership instanceof SwarmMembership.Member member
                    && member.role() == SwarmRole.WORKER));
  }

  private boolean othersHaveQuorum(NodeName name) {
    Optional<SwarmStatus> view =
        others(name).flatMap(status -> status.cluster().ifKnown().stream()).findFirst();
    if (view.isEmpty()) {
      return false;
    }
    long managers =
        view.get().nodes().values().stream().filter(DiskLossSafetyCheck::isManager).count();
    long remaining = others(name).filter(status -> isActiveManager(view.get(), status)).count();
    return remaining * 2 > managers;
  }

  /** The node itself must confirm that it is that manager, because the swarm's view lags behind. */
  private static boolean isActiveManager(SwarmStatus view, NodeStatus status) {
    return status.cluster().ifKnown().isPresent()
        && status.swarm().ifKnown().stream()
            .filter(SwarmMembership.Member.class::isInstance)
            .map(SwarmMembership.Member.class::cast)
            .flatMap(member -> view.node(member.id()).stream())
            .anyMatch(member -> isManager(member) && member.state() == SwarmNode.State.READY);
  }

  private static boolean isManager(SwarmNode node) {
    return node.role() == SwarmRole.MANAGER;
  }

  private java.util.stream.Stream<NodeStatus> others(NodeName name) {
    return context.nodes().all().stream()
        .filter(node -> node.isOn() && !node.name().equals(name))
        .map(node -> context.machines().observe(node.name()));
  }

  /**
   * Returns true if every volume on the node is fully online and healed and has a data brick
   * elsewhere.
   */
  boolean canLoseBricks(NodeName name) {
    if (context.machines().world().holdsLastReplica(name)) {
      return false;
    }
    NodeStatus status = context.machines().observe(name);
    Optional<GlusterPool> pool = status.pool().ifKnown();
    Optional<SortedMap<VolumeName, GlusterVolume>> volumes = status.volumes().ifKnown();
    return pool.isPresent()
        && volumes.isPresent()
        && volumes.get().values().stream().allMatch(volume -> isHealthy(volume));
  }

  private static boolean isHealthy(GlusterVolume volume) {
    return volume.bricks().size() - volume.arbiters() > 1
        && volume.bricks().stream().allMatch(brick -> brick.state() == Brick.State.ONLINE)
        && volume.pendingHeals().ifKnown().filter(pending -> pending == 0).isPresent();
  }
}
