package org.personalcontainers.core.check;

import java.util.Optional;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks that the swarm managers keep quorum after a demotion, and a volume after a brick
 * replacement. A drain is not checked, because a drained node still votes and keeps its bricks.
 * Unknown facts count as unsafe.
 */
record QuorumPreservationRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    if (step instanceof MemberStep.DemoteNode demote) {
      context.swarm().ifPresent(view -> checkDemotion(demote, view));
    } else if (step instanceof DaemonStep.LeaveSwarm leave) {
      checkLeave(leave);
    } else if (step instanceof BrickStep.ReplaceBrick replace) {
      new ReplicaRules(context, violations).check(replace);
    }
  }

  /** After a demotion, quorum is based on one manager fewer. */
  private void checkDemotion(MemberStep.DemoteNode demote, SwarmStatus view) {
    if (view.node(demote.member()).filter(this::isStaleMember).isPresent()) {
      return;
    }
    int others = managers(view) - 1;
    checkQuorum(demote, healthyWithout(view, demote.member()), others);
  }

  /**
   * Returns whether the member is down and its machine reports another node ID or none, so it no
   * longer votes.
   */
  private boolean isStaleMember(SwarmNode member) {
    if (!member.isDown()) {
      return false;
    }
    Optional<NodeStatus> status = context.status(member.hostname());
    return status.isPresent()
        && status.get().swarm() instanceof Fact.Known<SwarmMembership>(SwarmMembership reported)
        && (reported instanceof SwarmMembership.Inactive
            || (reported instanceof SwarmMembership.Member other
                && !other.id().equals(member.id())));
  }

  /** A manager that leaves without a demotion still counts toward the quorum size. */
  private void checkLeave(DaemonStep.LeaveSwarm leave) {
    Optional<SwarmStatus> view = context.swarm();
    if (view.isEmpty()) {
      checkLeaveWithoutView(leave);
      return;
    }
    Optional<SwarmNode> member = view.get().node(leave.expected());
    if (member.isPresent() && member.get().role() == SwarmRole.MANAGER) {
      checkQuorum(leave, healthyWithout(view.get(), leave.expected()), managers(view.get()));
    }
  }

  private void checkLeaveWithoutView(DaemonStep.LeaveSwarm leave) {
    if (context.swarmId().isPresent() && !isInOtherSwarm(leave)) {
      unsafe(
          leave, "the swarm status is unknown, and " + leave.node() + " might be a swarm manager");
    }
  }

  private boolean isInOtherSwarm(DaemonStep.LeaveSwarm leave) {
    Optional<NodeStatus> status = context.status(leave.node());
    return status.isPresent()
        && status.get().swarm()
            instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member(_, _, var swarm, _))
        && swarm.isPresent()
        && !swarm.equals(context.swarmId());
  }

  private static int managers(SwarmStatus view) {
    int managers = 0;
    for (SwarmNode member : view.nodes().values()) {
      managers += member.role() == SwarmRole.MANAGER ? 1 : 0;
    }
    return managers;
  }

  private int healthyWithout(SwarmStatus view, SwarmNodeId excluded) {
    int healthy = 0;
    for (SwarmNode member : view.nodes().values()) {
      boolean counts =
          member.role() == SwarmRole.MANAGER
              && !member.id().equals(excluded)
              && context.isHealthy(member)
              && hasAllManagers(member, view);
      healthy += counts ? 1 : 0;
    }
    return healthy;
  }

  /**
   * A manager whose own swarm view lacks these managers follows another leader and does not count
   * toward their quorum.
   */
  private boolean hasAllManagers(SwarmNode member, SwarmStatus view) {
    Optional<SwarmStatus> own = context.status(member.hostname()).flatMap(context::ownSwarm);
    if (own.isEmpty()) {
      return true;
    }
    for (SwarmNode other : view.nodes().values()) {
      if (other.role() == SwarmRole.MANAGER && own.get().node(other.id()).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private void checkQuorum(Step step, int healthy, int managers) {
    if (2 * healthy <= managers) {
      unsafe(step, "only " + healthy + " of " + managers + " managers would be ready afterwards");
    }
  }

  private void unsafe(Step step, String message) {
    violations.add(PlanInvariant.UNSAFE_DISRUPTION, step, message);
  }

  /**
   * Checks that a volume keeps quorum and loses no pending heal when a brick is replaced. At least
   * one peer with quorum must confirm this, and no such peer may contradict it.
   */
  private record ReplicaRules(ValidationContext context, ViolationCollector violations) {
    void check(BrickStep.ReplaceBrick replace) {
      Optional<PeerId> peer =
          Optional.ofNullable(context.ledger().peers().get(replace.oldBrick().node()));
      boolean confirmed = false;
      for (NodeStatus reporter : context.statuses()) {
        if (hasQuorum(reporter)) {
          confirmed |=
              confirms(replace, reporter, replace.volume(), new Loss(peer, replace.oldBrick()));
        }
      }
      requireConfirmed(replace, replace.volume(), confirmed);
    }

    /** The brick that is being replaced. */
    private record Loss(Optional<PeerId> peer, BrickLocation location) {
      boolean includes(Brick brick) {
        return peer.isPresent()
            && brick.host().equals(peer.get())
            && brick.path().equals(location.path());
      }
    }

    private static boolean hasQuorum(NodeStatus reporter) {
      return reporter.pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)
          && 2 * PoolRules.connected(pool) > pool.peers().size() + 1;
    }

    /**
     * Returns whether the peer reports the volume, and records a violation if the report shows that
     * the loss is unsafe.
     */
    private boolean confirms(Step step, NodeStatus reporter, VolumeName name, Loss loss) {
      Optional<GlusterVolume> reported = ValidationContext.volume(reporter, name);
      reported.ifPresent(volume -> check(step, reporter, volume, loss));
      return reported.isPresent();
    }

    private void check(Step step, NodeStatus reporter, GlusterVolume volume, Loss loss) {
      int online = remainingOnline(volume, loss);
      if (2 * online <= volume.bricks().size()) {
        unsafe(
            step,
            reporter,
            volume.name(),
            online + " of " + volume.bricks().size() + " bricks would be online");
      }
      checkHealing(step, reporter, volume, loss);
    }

    private static int remainingOnline(GlusterVolume volume, Loss loss) {
      int online = 0;
      for (Brick brick : volume.bricks()) {
        online += brick.isOnline() && !loss.includes(brick) ? 1 : 0;
      }
      return online;
    }

    /**
     * While heals are pending, any brick might hold the newest data, so all other bricks must be
     * online.
     */
    private void checkHealing(Step step, NodeStatus reporter, GlusterVolume volume, Loss loss) {
      if (!volume.isHealed() && !allOthersOnline(volume, loss)) {
        unsafe(
            step, reporter, volume.name(), "heals are pending and not all other bricks are online");
      }
    }

    private static boolean allOthersOnline(GlusterVolume volume, Loss loss) {
      return volume.bricks().stream().allMatch(brick -> brick.isOnline() || loss.includes(brick));
    }

    private void requireConfirmed(Step step, VolumeName volume, boolean confirmed) {
      if (!confirmed) {
        violations.add(
            PlanInvariant.UNSAFE_DISRUPTION,
            step,
            "no peer confirms that this is safe for volume " + volume);
      }
    }

    private void unsafe(Step step, NodeStatus reporter, VolumeName volume, String message) {
      violations.add(
          PlanInvariant.UNSAFE_DISRUPTION,
          step,
          reporter.node() + " reports for volume " + volume + ": " + message);
    }
  }
}
