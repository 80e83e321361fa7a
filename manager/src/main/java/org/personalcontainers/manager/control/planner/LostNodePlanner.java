package org.personalcontainers.manager.control.planner;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.MountStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.PeerId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.WriteLedger;

/**
 * Resets the lost nodes that were admitted again. Until then the other nodes lock them out, because
 * their self-heal daemon would copy outdated files to the surviving brick.
 */
record LostNodePlanner(PlanningInput input, PlanBuilder builder) {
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
    Optional<PeerId> peer = status.pool().ifKnown().map(GlusterPool::self).filter(_ -> usesGluster);
    Optional<Step> reset =
        RunningSteps.on(input, node).filter(StorageStep.ResetLostNode.class::isInstance).findAny();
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
      builder.add(subject, new StorageStep.ResetLostNode(node, peer));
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
