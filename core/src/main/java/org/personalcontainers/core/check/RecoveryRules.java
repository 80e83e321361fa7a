package org.personalcontainers.core.check;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.ClusterTask.RecoverCluster;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Checks that forced steps run only under a recovery, and that lost nodes return only when reset.
 */
record RecoveryRules(ValidationContext context, ViolationCollector violations) {
  void check(DaemonStep.ForceNewSwarm force) {
    if (requireRecovery(force)
        .filter(task -> !task.survivors().getFirst().equals(force.node()))
        .isPresent()) {
      violations.add(PlanInvariant.CREATED_TWICE, force, "the recovery runs on another node");
    }
    if (!context.swarmId().equals(Optional.of(force.swarm()))) {
      violations.add(PlanInvariant.ID_MISMATCH, force, "the ledger has another swarm");
    }
    if (context.swarm().isPresent()) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, force, "the swarm has a leader");
    }
  }

  /** {@link BrickSetRules} checks that a verified copy remains. */
  void check(BrickStep.RemoveBricks remove, Predicate<BrickLocation> isCopy) {
    Set<NodeName> lost =
        requireRecovery(remove).<Set<NodeName>>map(RecoverCluster::lostNodes).orElse(Set.of());
    for (BrickLocation brick : remove.bricks()) {
      if (!lost.contains(brick.node()) && isCopy.test(brick)) {
        new BrickRules(context, violations).checkLost(remove, remove.volume(), brick);
      }
    }
    if (remove.replicas() > remove.bricks().size()) {
      violations.add(PlanInvariant.UNAPPROVED, remove, "the volume still has quorum");
    }
  }

  private Optional<RecoverCluster> requireRecovery(Step step) {
    Optional<RecoverCluster> recovery =
        context.ledger().operations().recovery().filter(task -> !task.lostNodes().isEmpty());
    if (recovery.isEmpty()) {
      violations.add(PlanInvariant.UNAPPROVED, step, "no recovery from lost nodes is running");
    }
    return recovery;
  }

  void check(GlusterdStep.ResetLostNode reset) {
    if (!context.ledger().lostNodes().contains(reset.node())) {
      violations.add(PlanInvariant.NOT_IN_LEDGER, reset, reset.node() + " is not a lost node");
    }
  }

  void check(WriteLedger step, LedgerEntry.LostNodeCleared cleared) {
    if (context.status(cleared.node()).filter(this::isReset).isEmpty()) {
      violations.add(
          PlanInvariant.PRECONDITION_NOT_MET, step, "the node may still have its former state");
    }
  }

  private boolean isReset(NodeStatus status) {
    boolean usesGluster = !context.ledger().peers().isEmpty();
    return status.swarm().equals(Fact.known(new SwarmMembership.Inactive()))
        && (!usesGluster
            || (status.pool().ifKnown().filter(pool -> pool.peers().isEmpty()).isPresent()
                && status.volumes().ifKnown().filter(Map::isEmpty).isPresent()));
  }
}
