package org.personalcontainers.manager.control.planner;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.ClusterTask.RecoverCluster;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep.ResetLostNode;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/**
 * Restores the swarm's quorum during a recovery, and finishes the operation. Other planners remove
 * the lost swarm members and recover the volumes.
 */
final class RecoveryPlanner implements ResourcePlanner {
  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof RecoverCluster task) {
        plan(new OperationSteps(operation, input, builder), task);
      }
    }
    new LostNodePlanner(input, builder).plan();
  }

  private static void plan(OperationSteps steps, RecoverCluster task) {
    PlanningInput input = steps.input();
    NodeName survivor = task.survivors().getFirst();
    if (!task.lostNodes().isEmpty() && input.swarm().isEmpty()) {
      forceNewSwarm(steps, survivor);
    }
    swarmPhase(input)
        .or(() -> task.lostNodes().isEmpty() ? observationPhase(input) : storagePhase(input, task))
        .ifPresentOrElse(
            phase -> steps.progress(phase, 0, 0), () -> steps.succeed(result(input, task)));
  }

  /**
   * Only one node is ever forced, so that there cannot be two swarms. A manager that has started
   * without a leader reports no membership, so the agent checks for a leader again.
   */
  private static void forceNewSwarm(OperationSteps steps, NodeName node) {
    PlanningInput input = steps.input();
    NodeSpec spec = input.spec().nodes().get(node);
    Optional<NodeStatus> status = input.status(node);
    if (spec == null
        || status.isEmpty()
        || !(input.ledger().swarm() instanceof SwarmRecord.Created(SwarmId id))) {
      return;
    }
    Optional<SwarmMembership> membership = status.get().swarm().ifKnown();
    Optional<SwarmMembership.Member> member =
        membership
            .filter(SwarmMembership.Member.class::isInstance)
            .map(SwarmMembership.Member.class::cast);
    if (member.filter(known -> known.role() == SwarmRole.WORKER).isPresent()) {
      steps.waitFor(
          new Reason.NeedsOperator(
              "the swarm has no leader, and " + node + " is not a swarm manager",
              "run \"docker swarm leave --force\" on every node, then approve creating a new swarm;"
                  + " the stacks are redeployed automatically"));
    } else if (membership.isEmpty()
        || member.filter(known -> known.swarm().isEmpty()).isPresent()) {
      steps.add(new DaemonStep.ForceNewSwarm(node, spec.address(), id));
    }
  }

  private static Optional<String> swarmPhase(PlanningInput input) {
    if (input.swarm().isEmpty()) {
      return Optional.of("waiting for a swarm leader");
    }
    return input.swarm().get().cluster().nodes().values().stream()
        .map(SwarmNode::hostname)
        .filter(node -> input.isRemoved(node) && input.ledger().lostNodes().contains(node))
        .findAny()
        .map(_ -> "removing the lost nodes from the swarm");
  }

  private static Optional<String> observationPhase(PlanningInput input) {
    return glusterVolumes(input)
        .filter(volume -> input.volume(volume.name()).isEmpty())
        .findFirst()
        .map(volume -> "waiting for the status of volume " + volume.name());
  }

  private static Optional<String> storagePhase(PlanningInput input, RecoverCluster task) {
    Ledger ledger = input.ledger();
    return glusterVolumes(input)
        .flatMap(volume -> volumePhase(input, task, volume).stream())
        .findFirst()
        .or(() ->
            task.lostNodes().stream()
                .filter(node -> ledger.peers().containsKey(node) && !ledger.hasBrickOn(node))
                .filter(
                    _ -> glusterVolumes(input).anyMatch(volume -> isAvailable(input, task, volume)))
                .findAny()
                .map(_ -> "removing the lost nodes from the Gluster pool"));
  }

  private static Optional<String> volumePhase(
      PlanningInput input, RecoverCluster task, VolumeSpec volume) {
    return switch (SurvivingBricks.of(input, task.lostNodes(), volume.name()).outcome()) {
      case UNKNOWN -> Optional.of("checking the remaining brick of volume " + volume.name());
      case MINORITY -> Optional.of("removing the lost bricks from volume " + volume.name());
      case ARBITER_ONLY, NO_COPY -> Optional.empty();
      case MAJORITY ->
          input
                  .known(task.survivors().getFirst(), NodeStatus::mounts)
                  .map(mounts -> mounts.get(volume.mount()))
                  .filter(MountStatus::isResponsive)
                  .isPresent()
              ? Optional.empty()
              : Optional.of("mounting volume " + volume.name());
    };
  }

  private static String result(PlanningInput input, RecoverCluster task) {
    return glusterVolumes(input)
        .filter(volume -> !isAvailable(input, task, volume))
        .map(volume -> "; volume " + volume.name() + " has no copy left and stays unavailable")
        .collect(Collectors.joining("", "the cluster is recovered", ""));
  }

  private static boolean isAvailable(PlanningInput input, RecoverCluster task, VolumeSpec volume) {
    return SurvivingBricks.of(input, task.lostNodes(), volume.name()).outcome()
        == SurvivingBricks.Outcome.MAJORITY;
  }

  static Stream<VolumeSpec> glusterVolumes(PlanningInput input) {
    return input.spec().storage().volumes().values().stream()
        .filter(
            volume -> input.ledger().volumes().get(volume.name()) instanceof VolumeRecord.Created);
  }

  /**
   * Resets the lost nodes that were admitted again. Until then the other nodes lock them out,
   * because their self-heal daemon would copy outdated files to the surviving brick.
   */
  private record LostNodePlanner(PlanningInput input, PlanBuilder builder) {
    void plan() {
      for (NodeName node : input.ledger().lostNodes()) {
        if (input.spec().nodes().containsKey(node)
            && input.observations().get(node)
                instanceof Observation.Reachable(var status, var jobs)) {
          plan(PlanSubject.Kind.NODE.named(node), status);
        }
      }
    }

    private void plan(PlanSubject subject, NodeStatus status) {
      NodeName node = status.node();
      boolean usesGluster = !input.ledger().peers().isEmpty();
      Optional<PeerId> peer =
          status.pool().ifKnown().map(GlusterPool::self).filter(_ -> usesGluster);
      Optional<Step> reset =
          RunningSteps.on(input, node).filter(ResetLostNode.class::isInstance).findAny();
      if (reset.isPresent()) {
        builder.addWaiting(subject, node, new Reason.Busy(reset.get()));
      } else if (input.ledger().operations().recovery().isPresent()) {
        builder.waitFor(subject, node, "the recovery to finish");
      } else if (!input.isolatesLostNodes(status)) {
        builder.waitFor(subject, node, "the node's firewall and hosts file to be updated");
      } else if (usesGluster && peer.isEmpty()) {
        builder.waitFor(subject, node, "glusterd on " + node + " to respond");
      } else if (status.swarm().equals(Fact.known(new SwarmMembership.Inactive()))
          && (!usesGluster || hasNoGlusterState(status))) {
        builder.add(subject, new WriteLedger(new LedgerEntry.LostNodeCleared(node)));
      } else {
        builder.add(subject, new ResetLostNode(node, peer));
      }
    }

    private static boolean hasNoGlusterState(NodeStatus status) {
      return status.pool().ifKnown().filter(pool -> pool.peers().isEmpty()).isPresent()
          && status.volumes().ifKnown().filter(Map::isEmpty).isPresent()
          && status
              .mounts()
              .ifKnown()
              .filter(mounts -> mounts.values().stream().noneMatch(LostNodePlanner::hasClient))
              .isPresent();
    }

    private static boolean hasClient(MountStatus mount) {
      return mount.source() instanceof MountStatus.Source.Volume
          && mount.health() != MountStatus.Health.DEAD;
    }
  }
}
