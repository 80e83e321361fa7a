package org.personalcontainers.core.step;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.volume.BrickLocation;

/** A step in which the manager writes an entry to the ledger. */
public record WriteLedger(LedgerEntry entry) implements Step {
  /** Returns the entry among the steps that also changes the spec. */
  public static Optional<LedgerEntry.NodeReplaced> findReplacement(List<Step> steps) {
    for (Step step : steps) {
      if (step instanceof WriteLedger(LedgerEntry.NodeReplaced replaced)) {
        return Optional.of(replaced);
      }
    }
    return Optional.empty();
  }

  @Override
  public StepTarget target() {
    return new StepTarget.OnCluster();
  }

  @Override
  public Set<StepLock> locks() {
    return Set.of(StepLock.on(StepLock.Kind.LEDGER, subject()));
  }

  @Override
  public Impact impact() {
    return switch (entry) {
      case LedgerEntry.OperationStarted(var task) ->
          task.needsApproval() ? Impact.DESTRUCTIVE : Impact.SAFE;
      case LedgerEntry.OperationApproved approved -> Impact.DESTRUCTIVE;
      case LedgerEntry.VolumeDeleted _, LedgerEntry.JobFinished _ -> Impact.SAFE;
      case LedgerEntry.OperationFinished _, LedgerEntry.OperationAdvanced _ -> Impact.SAFE;
      case LedgerEntry.NodeReplaced replaced -> Impact.DISRUPTIVE;
      case LedgerEntry.SwarmMoved _,
          LedgerEntry.SwarmAbandoned _,
          LedgerEntry.PeerReplaced _,
          LedgerEntry.DirectoryReplaced _ ->
          Impact.DESTRUCTIVE;
      case LedgerEntry.SwarmPending _,
          LedgerEntry.LostNodeCleared _,
          LedgerEntry.SwarmCreated _,
          LedgerEntry.PeerCreated _ ->
          Impact.SAFE;
      case LedgerEntry.StorageKeyCreated _, LedgerEntry.StorageTlsChanged _ -> Impact.SAFE;
      case LedgerEntry.RangeAllocated _,
          LedgerEntry.VolumePending _,
          LedgerEntry.VolumeCreated _,
          LedgerEntry.DirectoryPending _,
          LedgerEntry.DirectoryCreated _,
          LedgerEntry.DirectoryConverted _,
          LedgerEntry.BrickReplacementPending _,
          LedgerEntry.BrickReplaced _,
          LedgerEntry.BlockEntry _ ->
          Impact.SAFE;
      case LedgerEntry.BrickSetEntry _, LedgerEntry.PeerDetached _ -> Impact.SAFE;
    };
  }

  @Override
  public String description() {
    return entry instanceof LedgerEntry.OperationApproved(var id, String consequence)
        ? "operation " + id + ": " + consequence
        : "cluster: record " + describeEntry();
  }

  /**
   * If two nodes are clones, the ledger rejects the second peer entry, and the next plan reports
   * the remedy.
   */
  @Override
  public void predict(PredictedState state) {
    if (LedgerWriter.write(state.ledger(), entry)
        instanceof LedgerWriter.Outcome.Written(Ledger written)) {
      state.setLedger(written);
    }
  }

  private String describeEntry() {
    return switch (entry) {
      case LedgerEntry.BlockEntry change -> change.description();
      case LedgerEntry.OperationStarted(var task) -> "a new operation: " + task.description();
      case LedgerEntry.OperationApproved(var id, var consequence) ->
          "that operation " + id + " may " + consequence;
      case LedgerEntry.OperationAdvanced(var id, _) -> "the next phase of operation " + id;
      case LedgerEntry.JobFinished(var job, _) -> "the result of job " + job;
      case LedgerEntry.VolumeDeleted(var volume) -> "that volume " + volume + " was deleted";
      case LedgerEntry.OperationFinished(var id, var state, var message) ->
          "operation " + id + " as " + state.name().toLowerCase(Locale.ROOT);
      case LedgerEntry.NodeReplaced(_, var old, _) -> "that " + old + " is replaced and removed";
      case LedgerEntry.SwarmPending(var node) -> "that the swarm will be created on " + node;
      case LedgerEntry.SwarmMoved(var from, var to) ->
          "that the swarm will be created on " + to + ", abandoning any swarm on " + from;
      case LedgerEntry.SwarmAbandoned(var lost, var to) ->
          "that a new swarm will be created on %s, abandoning swarm %s, which all nodes have left"
              .formatted(to, lost);
      case LedgerEntry.LostNodeCleared(var node) -> "that " + node + " can join as a new node";
      case LedgerEntry.SwarmCreated(var id) -> "swarm ID " + id;
      case LedgerEntry.PeerCreated(var node, var id) -> "Gluster peer UUID " + id + " for " + node;
      case LedgerEntry.PeerReplaced(var node, var lost, var replacement) ->
          "Gluster peer UUID " + replacement + " for " + node + ", replacing " + lost;
      case LedgerEntry.StorageKeyCreated created -> "the storage key of " + created.node();
      case LedgerEntry.StorageTlsChanged(boolean enabled) ->
          "that storage TLS is " + (enabled ? "on" : "off");
      case LedgerEntry.RangeAllocated(var network, var node, var range) ->
          "IP range " + range + " of network " + network + " for " + node;
      case LedgerEntry.VolumePending(var volume, var bricks) ->
          "that volume "
              + volume
              + " will be created with bricks "
              + BrickLocation.describe(bricks);
      case LedgerEntry.VolumeCreated(var volume, var id) ->
          "volume ID " + id + " for volume " + volume;
      case LedgerEntry.DirectoryPending(var volume, var location) ->
          "that volume %s will use directory %s on %s"
              .formatted(volume, location.path(), location.node());
      case LedgerEntry.DirectoryConverted(var volume, var node, var _) ->
          "that the directory on " + node + " is the first brick of volume " + volume;
      case LedgerEntry.DirectoryCreated(var volume, var node) ->
          "that the directory of volume " + volume + " was created on " + node;
      case LedgerEntry.DirectoryReplaced(var volume, var lost, var replacement) ->
          "that volume %s will start empty in %s on %s, abandoning the data in %s"
              .formatted(volume, replacement.path(), replacement.node(), lost.path());
      case LedgerEntry.BrickReplacementPending(var volume, var replacement) ->
          "that %s on %s will replace a brick of volume %s"
              .formatted(replacement.newBrick().path(), replacement.newBrick().node(), volume);
      case LedgerEntry.BrickReplaced(var volume) ->
          "that the brick of volume " + volume + " was replaced";
      case LedgerEntry.BrickSetEntry change -> describe(change);
      case LedgerEntry.PeerDetached(var node, _) -> "that " + node + " has left the Gluster pool";
    };
  }

  private static String describe(LedgerEntry.BrickSetEntry entry) {
    return "that volume "
        + entry.volume()
        + switch (entry) {
          case LedgerEntry.BrickAdditionPending(_, var bricks, _) ->
              bricks.isEmpty()
                  ? " gets no new brick"
                  : " will get " + BrickLocation.describe(bricks);
          case LedgerEntry.BricksAdded(_, var bricks) ->
              " now has " + BrickLocation.describe(bricks);
          case LedgerEntry.BricksVerified(_, var bricks) ->
              " has a complete copy in " + BrickLocation.describe(bricks);
          case LedgerEntry.BricksRemoved(_, var bricks) ->
              " no longer uses " + BrickLocation.describe(bricks);
          case LedgerEntry.BricksEmptied(_, var bricks) ->
              bricks.isEmpty()
                  ? " has no emptied brick"
                  : " has lost the files in " + BrickLocation.describe(bricks);
        };
  }

  /** Returns the lock subject. A volume replaces only one brick at a time. */
  private Object subject() {
    return switch (entry) {
      case LedgerEntry.BrickReplacementPending pending ->
          "brick replacement in " + pending.volume();
      case LedgerEntry.BlockEntry change -> change.subject();
      default -> entry;
    };
  }
}
