package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * Reduces the volumes that lost their quorum to the surviving bricks, and detaches the lost peers.
 */
record VolumeRecoveryPlanner(PlanningInput input, PoolView pool, PlanBuilder builder) {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.GLUSTER_POOL.unnamed();

  /**
   * Returns whether no Gluster command may run yet. A lost node that returned before it is locked
   * out could replace the volume definitions with its own.
   */
  boolean awaitIsolation() {
    if (recoveringFrom().isEmpty()) {
      return false;
    }
    Optional<Reason> blocker =
        pool.members().stream()
            .filter(member -> !input.ledger().lostNodes().contains(member))
            .flatMap(member -> input.status(member).stream())
            .flatMap(status -> findBlocker(status).stream())
            .findFirst();
    blocker.ifPresent(reason -> builder.addWaiting(SUBJECT, reason));
    return blocker.isPresent();
  }

  private Optional<Reason> findBlocker(NodeStatus status) {
    if (!input.isolatesLostNodes(status)) {
      return Optional.of(new Reason.Prerequisite(status.node() + " to lock out the lost nodes"));
    }
    return recoveringFrom().stream()
        .filter(lost -> pool.isConnected(status.node(), lost))
        .findFirst()
        .map(lost ->
            new Reason.Prerequisite(
                "Gluster to disconnect from " + lost + "; if that node is running, power it off"));
  }

  private Set<NodeName> recoveringFrom() {
    return input
        .ledger()
        .operations()
        .recovery()
        .<Set<NodeName>>map(ClusterTask.RecoverCluster::lostNodes)
        .orElse(Set.of());
  }

  /**
   * Returns whether the volume lacks quorum because of lost nodes, so that nothing else is planned
   * for it.
   */
  boolean plan(VolumeContext context) {
    Set<NodeName> lost = input.ledger().lostNodes();
    if (lost.isEmpty()
        || !(input.ledger().volumes().get(context.spec().name())
            instanceof VolumeRecord.Created created)) {
      return false;
    }
    SurvivingBricks bricks = SurvivingBricks.of(input, lost, context.spec().name());
    switch (bricks.outcome()) {
      case MAJORITY -> {
        return false;
      }
      case MINORITY -> {
        if (recoveringFrom().isEmpty()) {
          return false;
        }
        reduce(context, created, bricks.sources());
      }
      case UNKNOWN ->
          created.bricks().stream()
              .filter(brick -> !lost.contains(brick.node()))
              .forEach(brick -> awaitBrick(context, brick));
      case ARBITER_ONLY, NO_COPY ->
          builder.addWaiting(
              context.subject(),
              new Reason.NeedsOperator(
                  "the volume is unavailable, because only the lost nodes have a copy of its files",
                  "admit a lost node again with its disks, or restore a backup to a new volume"));
    }
    return true;
  }

  private void awaitBrick(VolumeContext context, BrickLocation brick) {
    builder.addWaiting(
        context.subject(),
        brick.node(),
        context.directoryAt(brick)
                instanceof VolumeContext.DirectoryState.DiskMissing(HostPath disk)
            ? VolumeContext.diskNotMounted(brick.node(), disk)
            : new Reason.Unknown("the node has not reported its brick"));
  }

  /** After a reboot, glusterd does not start its bricks until it connects to a peer. */
  private void reduce(
      VolumeContext context, VolumeRecord.Created created, List<BrickLocation> sources) {
    NodeName node = sources.getFirst().node();
    GlusterVolume actual = pool.volume(node, context.spec().name()).orElseThrow();
    List<BrickLocation> others =
        created.bricks().stream().filter(brick -> !sources.contains(brick)).toList();
    if (actual.bricks().stream().noneMatch(brick -> isAmong(context, brick, others))) {
      builder.add(
          context.subject(), new WriteLedger(new LedgerEntry.BricksRemoved(actual.name(), others)));
    } else if (actual.bricks().stream()
        .anyMatch(brick -> isAmong(context, brick, sources) && !brick.isOnline())) {
      addCommand(context.subject(), new VolumeStep.StartVolume(node, actual.name(), actual.id()));
    } else {
      addCommand(
          context.subject(),
          new BrickStep.RemoveBricks(
              node,
              actual.name(),
              actual.id(),
              others,
              sources.size(),
              BrickStep.RemoveBricks.Loss.LOST_NODES,
              input.formerPeers(others)));
    }
  }

  private static boolean isAmong(
      VolumeContext context, Brick brick, List<BrickLocation> locations) {
    return locations.stream().anyMatch(location -> context.isAt(brick, location));
  }

  void detachLostPeers() {
    for (NodeName lost : recoveringFrom()) {
      PeerId id = input.ledger().peers().get(lost);
      if (id != null && !input.ledger().hasBrickOn(lost)) {
        pool.coordinator().ifPresent(node -> detach(node, lost, id));
      }
    }
  }

  private void detach(NodeName node, NodeName lost, PeerId id) {
    if (pool.view(node).orElseThrow().peers().containsKey(id)) {
      addCommand(SUBJECT, new PoolStep.DetachPeer(node, lost, id));
    } else {
      builder.add(SUBJECT, new WriteLedger(new LedgerEntry.PeerDetached(lost, id)));
    }
  }

  private void addCommand(PlanSubject subject, StorageStep step) {
    pool.commandBlocker()
        .or(() -> pool.missingQuorum(step.node()))
        .ifPresentOrElse(
            blocker -> builder.waitFor(subject, blocker), () -> builder.add(subject, step));
  }
}
