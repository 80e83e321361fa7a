package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.PRECONDITION_NOT_MET;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * Checks ledger entries: nothing is recorded twice, and nothing is recorded as created unless it
 * was observed.
 */
final class LedgerEntryRules {
  private final ValidationContext context;
  private final ViolationCollector violations;
  private final BrickRules bricks;

  LedgerEntryRules(ValidationContext context, ViolationCollector violations) {
    this.context = context;
    this.violations = violations;
    this.bricks = new BrickRules(context, violations);
  }

  void check(WriteLedger step) {
    switch (step.entry()) {
      case LedgerEntry.OperationStarted(var task) ->
          context
              .ledger()
              .operations()
              .conflictWith(task.scope())
              .ifPresent(other -> createdTwice(step, "operation " + other.id() + " is running"));
      case LedgerEntry.OperationFinished finished -> requireRunning(step, finished.id());
      case LedgerEntry.OperationApproved approved -> requireRunning(step, approved.id());
      case LedgerEntry.OperationAdvanced advanced -> requireRunning(step, advanced.id());
      case LedgerEntry.JobFinished(var job, _) -> requireRunning(step, job.operation());
      case LedgerEntry.VolumeDeleted _, LedgerEntry.NodeReplaced _ -> {} // See OperationRules.
      case LedgerEntry.SwarmPending pending -> {
        if (!(context.ledger().swarm() instanceof SwarmRecord.NotCreated)) {
          createdTwice(step, "the swarm is already recorded as " + context.ledger().swarm());
        }
      }
      case LedgerEntry.LostNodeCleared cleared ->
          new RecoveryRules(context, violations).check(step, cleared);
      case LedgerEntry.SwarmMoved moved -> check(step, moved);
      case LedgerEntry.SwarmAbandoned abandoned -> check(step, abandoned);
      case LedgerEntry.SwarmCreated created -> check(step, created);
      case LedgerEntry.PeerCreated created -> check(step, created);
      case LedgerEntry.PeerReplaced replaced -> check(step, replaced);
      case LedgerEntry.StorageKeyCreated _, LedgerEntry.StorageTlsChanged _ -> {} // StorageTlsRules
      case LedgerEntry.RangeAllocated allocated -> check(step, allocated);
      case LedgerEntry.VolumePending pending -> check(step, pending);
      case LedgerEntry.VolumeCreated created -> check(step, created);
      case LedgerEntry.DirectoryPending pending -> check(step, pending);
      case LedgerEntry.DirectoryCreated created -> check(step, created);
      case LedgerEntry.DirectoryConverted converted ->
          new ReplicationRules(context, violations).check(step, converted);
      case LedgerEntry.DirectoryReplaced replaced -> check(step, replaced);
      case LedgerEntry.BrickReplacementPending pending -> check(step, pending);
      case LedgerEntry.BrickReplaced replaced -> check(step, replaced);
      case LedgerEntry.BlockEntry change -> new BlockRules(context, violations).check(step, change);
      case LedgerEntry.BrickSetEntry change ->
          new BrickSetRules(context, violations).check(step, change);
      case LedgerEntry.PeerDetached detached ->
          new BrickSetRules(context, violations).checkDetach(step, detached.node(), detached.id());
    }
  }

  /** The pending swarm can only be moved away from an unreachable node. */
  private void check(WriteLedger step, LedgerEntry.SwarmMoved moved) {
    switch (context.ledger().swarm()) {
      case SwarmRecord.NotCreated notCreated -> notRecorded(step, "no swarm is pending");
      case SwarmRecord.Created earlier ->
          createdTwice(step, "the swarm was created with ID " + earlier.id());
      case SwarmRecord.Pending(NodeName node) -> {
        if (!node.equals(moved.from())) {
          notRecorded(step, "the swarm is pending on " + node);
        } else if (context.status(node).isPresent()) {
          violations.add(
              PRECONDITION_NOT_MET, step, node + " is reachable, so its state must be used");
        }
      }
    }
  }

  /**
   * A swarm can only be abandoned if every node reports that it is not in a swarm or is still
   * joining.
   */
  private void check(WriteLedger step, LedgerEntry.SwarmAbandoned abandoned) {
    if (!context.ledger().swarm().equals(new SwarmRecord.Created(abandoned.lost()))) {
      notRecorded(step, "the swarm was not created with ID " + abandoned.lost());
    }
    for (NodeName node : context.spec().nodes().keySet()) {
      if (context.status(node).filter(LedgerEntryRules::isInNoSwarm).isEmpty()) {
        violations.add(PRECONDITION_NOT_MET, step, node + " might still be in that swarm");
      }
    }
  }

  private static boolean isInNoSwarm(NodeStatus status) {
    return status
        .swarm()
        .ifKnown()
        .filter(membership ->
            membership instanceof SwarmMembership.Inactive
                || membership instanceof SwarmMembership.Pending)
        .isPresent();
  }

  private void check(WriteLedger step, LedgerEntry.SwarmCreated created) {
    switch (context.ledger().swarm()) {
      case SwarmRecord.NotCreated notCreated -> notRecorded(step, "no swarm is pending");
      case SwarmRecord.Created earlier ->
          createdTwice(step, "the swarm was created with ID " + earlier.id());
      case SwarmRecord.Pending(NodeName node) -> {
        if (context.status(node).filter(status -> isIn(status, created.id())).isEmpty()) {
          idMismatch(step, node + " does not report that it is in that swarm");
        }
      }
    }
  }

  private static boolean isIn(NodeStatus status, SwarmId id) {
    return (status.cluster() instanceof Fact.Known<SwarmStatus>(SwarmStatus cluster)
            && cluster.id().equals(id))
        || (status.swarm()
                instanceof Fact.Known<SwarmMembership>(SwarmMembership.Member(_, _, var swarm, _))
            && swarm.equals(Optional.of(id)));
  }

  private void check(WriteLedger step, LedgerEntry.PeerCreated created) {
    if (context.ledger().peers().containsKey(created.node())) {
      createdTwice(
          step, created.node() + " is recorded as " + context.ledger().peers().get(created.node()));
    }
    boolean confirmed =
        context.status(created.node()).isPresent()
            && context.status(created.node()).get().pool()
                instanceof Fact.Known<GlusterPool>(GlusterPool pool)
            && pool.self().equals(created.id());
    if (!confirmed || context.ledger().peers().containsValue(created.id())) {
      idMismatch(step, created.node() + " does not report this peer UUID, or another node has it");
    }
  }

  /**
   * A peer UUID can only be replaced if no peer has it any more and no volume has a brick on the
   * node.
   */
  private void check(WriteLedger step, LedgerEntry.PeerReplaced replaced) {
    if (!context.isRecorded(replaced.node(), replaced.lost())
        || context.ledger().peers().containsValue(replaced.replacement())) {
      idMismatch(
          step,
          replaced.node() + " is not recorded with the old UUID, or another node has the new one");
    }
    boolean known = false;
    for (NodeName member : context.ledger().peers().keySet()) {
      if (context.isRemoved(member)) {
        continue;
      }
      Optional<NodeStatus> status = context.status(member);
      if (status.isPresent()
          && status.get().pool() instanceof Fact.Known<GlusterPool>(GlusterPool pool)) {
        known |=
            !member.equals(replaced.node()) && pool.peers().containsKey(replaced.replacement());
        if (pool.peers().containsKey(replaced.lost())) {
          idMismatch(step, member + " still has peer " + replaced.lost());
        }
      } else {
        violations.add(PRECONDITION_NOT_MET, step, "the peers of " + member + " are unknown");
      }
    }
    if (!known) {
      violations.add(PRECONDITION_NOT_MET, step, "no node has peer " + replaced.replacement());
    }
    if (context.ledger().volumes().values().stream()
        .anyMatch(b -> hasBrickOn(b, replaced.node()))) {
      createdTwice(step, "a volume has a brick on " + replaced.node());
    }
  }

  private static boolean hasBrickOn(VolumeRecord record, NodeName node) {
    return record instanceof VolumeRecord.Created created
        && created.bricks().stream().anyMatch(brick -> brick.node().equals(node));
  }

  private void check(WriteLedger step, LedgerEntry.RangeAllocated allocated) {
    if (context.ledger().ranges(allocated.network()).containsKey(allocated.node())) {
      createdTwice(
          step, allocated.node() + " already has an IP range in network " + allocated.network());
    }
  }

  private void check(WriteLedger step, LedgerEntry.VolumePending pending) {
    switch (context.ledger().volumes().get(pending.volume())) {
      case null -> {}
      case VolumeRecord.Pending earlier -> {}
      case VolumeRecord.Created created ->
          createdTwice(step, "the volume was created with ID " + created.id());
      case VolumeRecord.Local local -> createdTwice(step, "the volume is a local volume");
    }
    if (volumes(pending.volume()).findAny().isPresent()) {
      createdTwice(step, "a volume with this name exists");
    }
    pending.bricks().forEach(brick -> bricks.checkNumber(step, pending.volume(), brick));
  }

  private void check(WriteLedger step, LedgerEntry.VolumeCreated created) {
    switch (context.ledger().volumes().get(created.volume())) {
      case null -> notRecorded(step, "no volume with this name is pending");
      case VolumeRecord.Created earlier ->
          createdTwice(step, "the volume was created with ID " + earlier.id());
      case VolumeRecord.Local local -> createdTwice(step, "the volume is a local volume");
      case VolumeRecord.Pending(List<BrickLocation> locations) -> {
        if (volumes(created.volume())
            .noneMatch(
                reported -> reported.id().equals(created.id()) && hasBricks(reported, locations))) {
          idMismatch(step, "no node reports this volume with the pending bricks " + locations);
        }
      }
    }
  }

  private Stream<GlusterVolume> volumes(VolumeName name) {
    return context.statuses().stream()
        .flatMap(status -> status.volumes().ifKnown().stream())
        .flatMap(volumes -> Optional.ofNullable(volumes.get(name)).stream());
  }

  private boolean hasBricks(GlusterVolume volume, List<BrickLocation> locations) {
    return volume.bricks().size() == locations.size()
        && locations.stream().allMatch(location -> hasBrick(volume, location));
  }

  private boolean hasBrick(GlusterVolume volume, BrickLocation location) {
    PeerId host = context.ledger().peers().get(location.node());
    return volume.bricks().stream()
        .anyMatch(brick -> brick.host().equals(host) && brick.path().equals(location.path()));
  }

  private void check(WriteLedger step, LedgerEntry.DirectoryPending pending) {
    NodeName node = pending.location().node();
    switch (context.ledger().volumes().get(pending.volume())) {
      case null -> {}
      case VolumeRecord.Local(var pendingDirectories, var created) -> {
        if (pendingDirectories.containsKey(node) || created.containsKey(node)) {
          createdTwice(step, "the directory on " + node + " is already pending or created");
        }
      }
      case VolumeRecord.Pending _, VolumeRecord.Created _ ->
          createdTwice(step, "the volume is a replicated volume");
    }
    bricks.checkNumber(step, pending.volume(), pending.location());
  }

  private void check(WriteLedger step, LedgerEntry.DirectoryCreated created) {
    Optional<BrickLocation> pending = pendingDirectory(created);
    if (pending.isEmpty()) {
      notRecorded(step, "no such directory is pending");
    } else if (!context.isCreated(created.volume(), pending.get())) {
      idMismatch(step, "the directory was not observed with its marker");
    }
  }

  /** A directory can only be replaced if its node confirms that it is missing. */
  private void check(WriteLedger step, LedgerEntry.DirectoryReplaced replaced) {
    NodeName node = replaced.lost().node();
    if (!(context.ledger().volumes().get(replaced.volume()) instanceof VolumeRecord.Local local
        && replaced.lost().equals(local.created().get(node)))) {
      notRecorded(step, "no such directory was created on " + node);
    }
    if (context.bricks(node, replaced.volume()).isEmpty()) {
      violations.add(PRECONDITION_NOT_MET, step, "the bricks on " + node + " are unknown");
    } else if (context.isCreated(replaced.volume(), replaced.lost())) {
      violations.add(PRECONDITION_NOT_MET, step, replaced.lost().path() + " exists");
    }
    bricks.checkNumber(step, replaced.volume(), replaced.replacement());
  }

  private Optional<BrickLocation> pendingDirectory(LedgerEntry.DirectoryCreated created) {
    return context.ledger().volumes().get(created.volume()) instanceof VolumeRecord.Local local
        ? Optional.ofNullable(local.pending().get(created.node()))
        : Optional.empty();
  }

  private void check(WriteLedger step, LedgerEntry.BrickReplacementPending pending) {
    if (!(context.ledger().volumes().get(pending.volume()) instanceof VolumeRecord.Created created
        && created.bricks().contains(pending.replacement().oldBrick()))) {
      notRecorded(step, "the volume has no such brick to replace");
    }
    bricks.checkLost(step, pending.volume(), pending.replacement().oldBrick());
    bricks.checkNumber(step, pending.volume(), pending.replacement().newBrick());
  }

  private void check(WriteLedger step, LedgerEntry.BrickReplaced replaced) {
    if (!(context.ledger().volumes().get(replaced.volume()) instanceof VolumeRecord.Created created
        && created.replacement().isPresent())) {
      notRecorded(step, "the volume has no pending brick replacement");
    } else if (volumes(replaced.volume())
        .noneMatch(volume -> hasBrick(volume, created.replacement().get().newBrick()))) {
      idMismatch(step, "no node reports the new brick in the volume");
    }
  }

  private void createdTwice(WriteLedger step, String message) {
    violations.add(PlanInvariant.CREATED_TWICE, step, message);
  }

  private void notRecorded(WriteLedger step, String message) {
    violations.add(PlanInvariant.NOT_IN_LEDGER, step, message);
  }

  private void idMismatch(WriteLedger step, String message) {
    violations.add(PlanInvariant.ID_MISMATCH, step, message);
  }

  private void requireRunning(WriteLedger step, OperationId id) {
    if (!context.ledger().operations().isRunning(id)) {
      notRecorded(step, "the operation is not running");
    }
  }
}
