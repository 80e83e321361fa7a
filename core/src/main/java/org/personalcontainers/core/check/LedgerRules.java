package org.personalcontainers.core.check;

import static org.personalcontainers.core.check.PlanInvariant.CREATED_TWICE;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.ledger.VolumeRecord.BrickReplacement;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.DaemonStep;
import org.personalcontainers.core.step.GlusterdStep;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.PoolStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/**
 * Checks that the ledger lists a resource as pending before a step creates it, and that steps use
 * the recorded IDs.
 */
record LedgerRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step) {
    switch (step) {
      case WriteLedger write -> {}
      case HostStep _, BlockStep _ -> {}
      case SwarmStep swarm -> checkSwarm(swarm);
      case StorageStep storage -> checkStorage(storage);
    }
  }

  private void checkSwarm(SwarmStep step) {
    switch (step) {
      case DaemonStep.InitSwarm init -> checkInit(init);
      case DaemonStep.JoinSwarm join -> requireCreated(join, join.swarm());
      case SwarmStep.SetHeartbeat set -> requireCreated(set, set.swarm());
      case SwarmStep.CreateOverlay create -> requireCreated(create, create.swarm());
      case SwarmStep.CreateMacvlan create -> requireCreated(create, create.swarm());
      case SwarmStep.DeployStack deploy -> requireCreated(deploy, deploy.swarm());
      case SwarmStep.RemoveStack remove -> requireCreated(remove, remove.swarm());
      case SwarmStep.ReplaceTasks replace -> requireCreated(replace, replace.swarm());
      case SwarmStep.UnpinService unpin -> requireCreated(unpin, unpin.swarm());
      case SwarmStep.CreateMacvlanRange create -> checkRange(create);
      default -> {}
    }
  }

  private void checkInit(DaemonStep.InitSwarm init) {
    switch (context.ledger().swarm()) {
      case SwarmRecord.NotCreated notCreated -> notRecorded(init, "no swarm is pending");
      case SwarmRecord.Pending(var node) -> {
        if (!node.equals(init.node())) {
          notRecorded(init, "the swarm is pending on " + node);
        }
      }
      case SwarmRecord.Created(SwarmId id) ->
          violations.add(CREATED_TWICE, init, "the swarm was created with ID " + id);
    }
  }

  private void requireCreated(SwarmStep step, SwarmId id) {
    Optional<SwarmId> created = context.swarmId();
    if (created.isEmpty()) {
      notRecorded(step, "no swarm has been created");
    } else if (!created.get().equals(id)) {
      idMismatch(step, "the swarm was created with ID " + created.get());
    }
  }

  private void checkRange(SwarmStep.CreateMacvlanRange create) {
    Optional<Subnet> allocated =
        context
            .macvlanSpec(create)
            .flatMap(
                network -> Optional.ofNullable(allocatedRanges(network.name()).get(create.node())));
    if (!allocated.equals(Optional.of(create.range()))) {
      notRecorded(create, "the ledger has no such IP range for " + create.node());
    }
  }

  private SortedMap<NodeName, Subnet> allocatedRanges(NetworkName network) {
    return context.ledger().ranges(network);
  }

  private void checkStorage(StorageStep step) {
    switch (step) {
      case PoolStep.ProbePeer probe -> {
        if (!context.isRecorded(probe.peer(), probe.expected())) {
          idMismatch(probe, "recorded for " + probe.peer() + ": " + recordedPeerId(probe));
        }
      }
      case GlusterdStep.RestorePeer restore -> {
        if (!context.isRecorded(restore.node(), restore.restored())) {
          idMismatch(restore, restore.node() + " is not recorded with this peer UUID");
        }
      }
      case GlusterdStep.CompleteHandshake complete -> {
        if (!context.isRecorded(complete.peer(), complete.expected())) {
          idMismatch(complete, complete.peer() + " is not recorded with this peer UUID");
        }
      }
      case StorageStep.CreateBrick createBrick -> checkCreateBrick(createBrick);
      case VolumeStep.CreateVolume create -> checkCreateVolume(create);
      case VolumeStep.DeleteIncompleteVolume delete -> checkDelete(delete);
      case VolumeStep.SetVolumeOptions set -> requireCreated(set, set.volume(), set.expected());
      case VolumeStep.StartVolume start -> requireCreated(start, start.volume(), start.expected());
      case GlusterdStep.StartBrick start -> requireCreated(start, start.volume(), start.expected());
      case VolumeStep.HealVolume heal -> requireCreated(heal, heal.volume(), heal.expected());
      case BrickStep.ReplaceBrick replace -> checkReplace(replace);
      case BrickStep.AddBricks add -> requireCreated(add, add.volume(), add.expected());
      case BrickStep.RemoveBricks remove ->
          requireCreated(remove, remove.volume(), remove.expected());
      default -> {}
    }
  }

  private Optional<PeerId> recordedPeerId(PoolStep.ProbePeer probe) {
    return Optional.ofNullable(context.ledger().peers().get(probe.peer()));
  }

  private void checkCreateBrick(StorageStep.CreateBrick createBrick) {
    boolean recorded =
        switch (context.ledger().volumes().get(createBrick.volume())) {
          case null -> false;
          case VolumeRecord.Pending(List<BrickLocation> bricks) ->
              bricks.contains(createBrick.location());
          case VolumeRecord.Local(var pending, var created) ->
              createBrick.location().equals(pending.get(createBrick.node()));
          case VolumeRecord.Created created ->
              !created.bricks().contains(createBrick.location())
                  && created.allBricks().anyMatch(createBrick.location()::equals);
        };
    if (!recorded || !createBrick.location().node().equals(createBrick.node())) {
      notRecorded(createBrick, "this brick is not pending on this node");
    }
  }

  private void checkCreateVolume(VolumeStep.CreateVolume create) {
    switch (context.ledger().volumes().get(create.volume())) {
      case null -> notRecorded(create, "no volume with this name is pending");
      case VolumeRecord.Pending(List<BrickLocation> bricks) -> {
        if (!bricks.equals(create.bricks())) {
          notRecorded(create, "the volume is pending with other bricks: " + bricks);
        }
      }
      case VolumeRecord.Created created ->
          violations.add(CREATED_TWICE, create, "the volume was created with ID " + created.id());
      case VolumeRecord.Local local ->
          violations.add(CREATED_TWICE, create, "the volume is a local volume");
    }
  }

  /** Only a pending volume can be deleted, because a created one might contain data. */
  private void checkDelete(VolumeStep.DeleteIncompleteVolume delete) {
    boolean pending =
        context.ledger().volumes().get(delete.volume()) instanceof VolumeRecord.Pending(var bricks)
            && bricks.contains(delete.emptyBrick())
            && delete.emptyBrick().node().equals(delete.node());
    if (!pending) {
      violations.add(
          PlanInvariant.BRICK_MAY_HOLD_DATA, delete, "no volume is pending with this brick");
    }
  }

  private void checkReplace(BrickStep.ReplaceBrick replace) {
    requireCreated(replace, replace.volume(), replace.expected());
    if (context.ledger().volumes().get(replace.volume()) instanceof VolumeRecord.Created created
        && !created
            .replacement()
            .equals(Optional.of(new BrickReplacement(replace.oldBrick(), replace.newBrick())))) {
      notRecorded(replace, "this brick replacement is not pending");
    }
  }

  private void requireCreated(StorageStep step, VolumeName volume, VolumeId id) {
    if (!(context.ledger().volumes().get(volume) instanceof VolumeRecord.Created created)) {
      notRecorded(step, "volume " + volume + " has not been created");
    } else if (!created.id().equals(id)) {
      idMismatch(step, "volume " + volume + " was created with ID " + created.id());
    }
  }

  private void notRecorded(Step step, String message) {
    violations.add(PlanInvariant.NOT_IN_LEDGER, step, message);
  }

  private void idMismatch(Step step, String message) {
    violations.add(PlanInvariant.ID_MISMATCH, step, message);
  }
}
