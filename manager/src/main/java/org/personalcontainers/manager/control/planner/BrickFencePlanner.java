package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/**
 * Fences a lost node whose block volumes must move, and readmits it when it has confirmed that its
 * devices are gone. Every node enforces the fence, because any node can get a brick later.
 */
record BrickFencePlanner(PlanningInput input, BlockPlacement placement, PlanBuilder builder) {
  private static final PlanSubject SUBJECT = PlanSubject.Kind.FENCE.unnamed();

  void plan() {
    SortedSet<NodeName> fenced = new TreeSet<>(ledger().fenced());
    fenced.removeIf(this::canReadmit);
    ledger()
        .volumes()
        .forEach((volume, record) ->
            record
                .holder()
                .filter(node -> placement.isLost(node) && !placement.belongsOn(volume, node))
                .ifPresent(fenced::add));
    List<BrickFence> newer =
        statuses()
            .map(BlockStatus::fence)
            .filter(fence -> fence.generation() > ledger().fenceGeneration())
            .toList();
    // A recovery can restore a ledger in which the last fences and assignments are missing.
    newer.forEach(fence -> fenced.addAll(fence.nodes()));
    if (!ledger().volumes().isEmpty()) {
      fenced.addAll(input.ledger().lostNodes());
      input.spec().nodes().keySet().stream()
          .filter(node -> input.ledger().operations().recovery().isPresent())
          .filter(node -> placement.status(node).isEmpty())
          .forEach(fenced::add);
    }
    if (!newer.isEmpty() || !fenced.equals(ledger().fenced())) {
      builder.add(SUBJECT, new WriteLedger(new LedgerEntry.FenceChanged(fenced, nextGeneration())));
      return;
    }
    BrickFence desired = desired();
    for (NodeName node : input.statuses().keySet()) {
      placement.status(node).ifPresent(status -> plan(node, status, desired));
    }
  }

  private void plan(NodeName node, BlockStatus status, BrickFence desired) {
    if (!status.fenceEnforced() || !status.fence().equals(desired)) {
      builder.add(SUBJECT, new BlockStep.WriteBrickFence(node, desired));
    }
    if (ledger().fenced().contains(node)
        && status.closedGeneration() < ledger().fenceGeneration()) {
      builder.add(
          SUBJECT, new BlockStep.DetachVolume(node, Optional.empty(), ledger().fenceGeneration()));
    }
  }

  /** Allows the other nodes instead of blocking the fenced ones, which can have any address. */
  private BrickFence desired() {
    SortedSet<IpAddress> allowed = new TreeSet<>();
    if (!ledger().fenced().isEmpty()) {
      input.spec().nodes().values().stream()
          .filter(node -> !ledger().fenced().contains(node.name()))
          .forEach(node -> allowed.add(node.address()));
    }
    return new BrickFence(ledger().fenceGeneration(), ledger().fenced(), allowed);
  }

  private boolean canReadmit(NodeName node) {
    return ledger().heldBy(node).isEmpty()
        && placement
            .status(node)
            .filter(status ->
                status.devices().isEmpty()
                    && status.closedGeneration() >= ledger().fenceGeneration())
            .isPresent();
  }

  /** After a recovery, nodes can know higher generations than the ledger. */
  long nextGeneration() {
    return 1
        + statuses()
            .mapToLong(status -> Math.max(status.closedGeneration(), status.fence().generation()))
            .reduce(ledger().generation(), Math::max);
  }

  private Stream<BlockStatus> statuses() {
    return input.statuses().values().stream().flatMap(status -> status.blocks().stream());
  }

  private BlockLedger ledger() {
    return input.ledger().blocks();
  }
}
