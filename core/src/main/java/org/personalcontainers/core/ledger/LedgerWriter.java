package org.personalcontainers.core.ledger;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.operation.BackupProgress;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/** Applies an entry to a ledger if it is a valid transition from the ledger's current state. */
public final class LedgerWriter {
  private LedgerWriter() {}

  /** The result of applying an entry. */
  public sealed interface Outcome {
    record Written(Ledger ledger) implements Outcome {}

    /**
     * The ledger already contains this entry or a newer one, so the entry was planned on an
     * outdated ledger.
     */
    record Rejected(String reason) implements Outcome {}
  }

  public static Outcome write(Ledger ledger, LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.OperationStarted started -> startOperation(ledger, started.task());
      case LedgerEntry.OperationApproved approved ->
          updateOperation(ledger, approved.id(), Operation::withApproval);
      case LedgerEntry.OperationAdvanced(var id, var phase) ->
          ledger.operations().get(id).map(Operation::task).orElse(null) instanceof DataTask task
                  && task.phase().compareTo(phase) < 0
              ? updateOperation(ledger, id, running -> running.withTask(task.withPhase(phase)))
              : rejected("operation " + id + " is in another phase");
      case LedgerEntry.JobFinished finished -> recordJob(ledger, finished);
      case LedgerEntry.VolumeDeleted deleted -> written(ledger.without(deleted.volume()));
      case LedgerEntry.OperationFinished(var id, var state, var message) ->
          updateOperation(
              ledger, id, running -> running.finished(state, message, ledger.revision()));
      case LedgerEntry.NodeReplaced(var id, var old, var message) ->
          write(
              ledger.withNodeRemoved(old),
              new LedgerEntry.OperationFinished(
                  id, Operation.State.SUCCEEDED, Optional.of(message)));
      case LedgerEntry.SwarmPending pending -> recordSwarmPending(ledger, pending);
      case LedgerEntry.SwarmMoved moved -> moveSwarm(ledger, moved);
      case LedgerEntry.SwarmAbandoned abandoned -> abandonSwarm(ledger, abandoned);
      case LedgerEntry.LostNodeCleared(NodeName node) -> written(ledger.withoutLostNode(node));
      case LedgerEntry.SwarmCreated created -> recordSwarmCreated(ledger, created);
      case LedgerEntry.PeerCreated created -> recordPeer(ledger, created);
      case LedgerEntry.PeerReplaced replaced -> replacePeer(ledger, replaced);
      case LedgerEntry.StorageKeyCreated(var node, var key) ->
          ledger.isRemoved(node)
              ? rejected(node + " was removed")
              : written(ledger.with(storageTls(ledger).withKey(node, key)));
      case LedgerEntry.StorageTlsChanged(boolean enabled) ->
          written(ledger.with(new StorageTlsRecord(enabled, storageTls(ledger).keys())));
      case LedgerEntry.RangeAllocated allocated -> allocateRange(ledger, allocated);
      case LedgerEntry.VolumePending pending -> recordVolumePending(ledger, pending);
      case LedgerEntry.VolumeCreated created -> recordVolumeCreated(ledger, created);
      case LedgerEntry.DirectoryPending pending -> recordDirectoryPending(ledger, pending);
      case LedgerEntry.DirectoryCreated created -> recordDirectoryCreated(ledger, created);
      case LedgerEntry.DirectoryConverted converted -> convertDirectory(ledger, converted);
      case LedgerEntry.DirectoryReplaced replaced -> replaceDirectory(ledger, replaced);
      case LedgerEntry.BrickReplacementPending pending -> recordReplacementPending(ledger, pending);
      case LedgerEntry.BrickReplaced replaced -> recordBrickReplaced(ledger, replaced);
      case LedgerEntry.BrickSetEntry change -> changeBricks(ledger, change);
      case LedgerEntry.BlockEntry change ->
          ledger
              .blocks()
              .write(change)
              .map(blocks -> written(ledger.with(blocks)))
              .orElseGet(() -> rejected("the " + change.subject() + " has changed"));
      case LedgerEntry.PeerDetached detached -> detachPeer(ledger, detached);
    };
  }

  private static Outcome recordJob(Ledger ledger, LedgerEntry.JobFinished entry) {
    OperationId id = entry.job().operation();
    if (ledger.operations().get(id).map(Operation::task).orElse(null)
            instanceof WorkloadTask.Backup task
        && task.progress().flatMap(BackupProgress::next).isPresent()
        && task.jobName().equals(entry.job().name())) {
      var next =
          new WorkloadTask.Backup(
              task.action(), task.progress().map(it -> it.with(entry.outcome())));
      return updateOperation(ledger, id, running -> running.withTask(next));
    }
    return rejected("job " + entry.job() + " is not the next one");
  }

  private static Outcome startOperation(Ledger ledger, OperationTask task) {
    Operations operations = ledger.operations();
    return operations
        .conflictWith(task.scope())
        .map(other -> rejected("operation " + other.id() + " is still running"))
        .orElseGet(() ->
            written(ledger.with(operations.withStarted(task, Operation.SPEC, ledger.revision()))));
  }

  private static Outcome updateOperation(
      Ledger ledger, OperationId id, UnaryOperator<Operation> change) {
    return ledger
        .operations()
        .get(id)
        .filter(Operation::isRunning)
        .map(running -> written(ledger.with(ledger.operations().with(change.apply(running)))))
        .orElseGet(() -> rejected("operation " + id + " is not running"));
  }

  private static Outcome recordSwarmPending(Ledger ledger, LedgerEntry.SwarmPending entry) {
    if (ledger.swarm() instanceof SwarmRecord.NotCreated) {
      return written(ledger.with(new SwarmRecord.Pending(entry.node())));
    }
    return rejected("the swarm is already " + ledger.swarm().describe());
  }

  private static Outcome moveSwarm(Ledger ledger, LedgerEntry.SwarmMoved entry) {
    if (ledger.swarm().equals(new SwarmRecord.Pending(entry.from()))) {
      return written(ledger.with(new SwarmRecord.Pending(entry.to())));
    }
    return rejected(
        "the swarm is not pending on " + entry.from() + ": it is " + ledger.swarm().describe());
  }

  private static Outcome abandonSwarm(Ledger ledger, LedgerEntry.SwarmAbandoned entry) {
    if (ledger.swarm().equals(new SwarmRecord.Created(entry.lost()))) {
      return written(ledger.with(new SwarmRecord.Pending(entry.to())));
    }
    return rejected(
        "the recorded swarm is not " + entry.lost() + ": it is " + ledger.swarm().describe());
  }

  private static Outcome recordSwarmCreated(Ledger ledger, LedgerEntry.SwarmCreated entry) {
    if (ledger.swarm() instanceof SwarmRecord.Pending) {
      return written(ledger.with(new SwarmRecord.Created(entry.id())));
    }
    return rejected("no swarm is pending: it is " + ledger.swarm().describe());
  }

  private static Outcome recordPeer(Ledger ledger, LedgerEntry.PeerCreated entry) {
    if (ledger.peers().containsKey(entry.node())) {
      return rejected(
          entry.node() + " is already recorded as peer " + ledger.peers().get(entry.node()));
    }
    if (ledger.peers().containsValue(entry.id())) {
      return rejected("another node is already recorded as peer " + entry.id());
    }
    return written(ledger.with(entry.node(), entry.id()));
  }

  private static Outcome replacePeer(Ledger ledger, LedgerEntry.PeerReplaced entry) {
    boolean valid =
        entry.lost().equals(ledger.peers().get(entry.node()))
            && !ledger.peers().containsValue(entry.replacement());
    return valid
        ? written(ledger.with(entry.node(), entry.replacement()))
        : rejected(
            "%s is not recorded as peer %s, or another node has the new UUID"
                .formatted(entry.node(), entry.lost()));
  }

  private static StorageTlsRecord storageTls(Ledger ledger) {
    return ledger.storageTls().orElse(StorageTlsRecord.of(false));
  }

  private static Outcome allocateRange(Ledger ledger, LedgerEntry.RangeAllocated entry) {
    SortedMap<NodeName, ?> allocated = ledger.ranges(entry.network());
    if (allocated.containsKey(entry.node()) || allocated.containsValue(entry.range())) {
      return rejected(
          "the IP range for %s in network %s is already allocated"
              .formatted(entry.node(), entry.network()));
    }
    return written(ledger.with(entry.network(), entry.node(), entry.range()));
  }

  private static Outcome recordVolumePending(Ledger ledger, LedgerEntry.VolumePending entry) {
    VolumeRecord record = ledger.volumes().get(entry.volume());
    boolean valid =
        record == null
            || (record instanceof VolumeRecord.Pending earlier
                && highestNumber(earlier.bricks()) < lowestNumber(entry.bricks()));
    if (!valid) {
      return rejected(
          "volume " + entry.volume() + " is already created, or pending with newer bricks");
    }
    return written(ledger.with(entry.volume(), new VolumeRecord.Pending(entry.bricks())));
  }

  private static Outcome recordVolumeCreated(Ledger ledger, LedgerEntry.VolumeCreated entry) {
    if (ledger.volumes().get(entry.volume()) instanceof VolumeRecord.Pending(var bricks)) {
      VolumeRecord created = new VolumeRecord.Created(entry.id(), bricks, Optional.empty());
      return written(ledger.with(entry.volume(), created));
    }
    return rejected("volume " + entry.volume() + " is not pending");
  }

  private static Outcome recordDirectoryPending(Ledger ledger, LedgerEntry.DirectoryPending entry) {
    return switch (ledger.volumes().get(entry.volume())) {
      case null -> recordDirectoryPending(ledger, entry, new TreeMap<>(), new TreeMap<>());
      case VolumeRecord.Local(var pending, var created) ->
          recordDirectoryPending(ledger, entry, pending, created);
      case VolumeRecord.Pending _, VolumeRecord.Created _ ->
          rejected("volume " + entry.volume() + " is a replicated volume");
    };
  }

  private static Outcome recordDirectoryPending(
      Ledger ledger,
      LedgerEntry.DirectoryPending entry,
      SortedMap<NodeName, BrickLocation> pending,
      SortedMap<NodeName, BrickLocation> created) {
    NodeName node = entry.location().node();
    if (pending.containsKey(node) || created.containsKey(node)) {
      return rejected(
          "the directory of volume %s on %s is already pending or created"
              .formatted(entry.volume(), node));
    }
    TreeMap<NodeName, BrickLocation> newPending = new TreeMap<>(pending);
    newPending.put(node, entry.location());
    return written(ledger.with(entry.volume(), new VolumeRecord.Local(newPending, created)));
  }

  private static Outcome recordDirectoryCreated(Ledger ledger, LedgerEntry.DirectoryCreated entry) {
    if (ledger.volumes().get(entry.volume()) instanceof VolumeRecord.Local(var pending, var created)
        && pending.containsKey(entry.node())) {
      TreeMap<NodeName, BrickLocation> newPending = new TreeMap<>(pending);
      TreeMap<NodeName, BrickLocation> newCreated = new TreeMap<>(created);
      newCreated.put(entry.node(), newPending.remove(entry.node()));
      return written(ledger.with(entry.volume(), new VolumeRecord.Local(newPending, newCreated)));
    }
    return rejected("no directory of volume " + entry.volume() + " is pending on " + entry.node());
  }

  private static Outcome convertDirectory(Ledger ledger, LedgerEntry.DirectoryConverted entry) {
    if (ledger.volumes().get(entry.volume()) instanceof VolumeRecord.Local local
        && local.created().containsKey(entry.node())
        && ledger.operations().runningOn(entry.volume()).isPresent()) {
      return written(
          ledger.with(
              entry.volume(),
              new VolumeRecord.Created(
                  entry.id(), List.of(local.created().get(entry.node())), Optional.empty())));
    }
    return rejected("volume " + entry.volume() + " is not being replicated from " + entry.node());
  }

  private static Outcome replaceDirectory(Ledger ledger, LedgerEntry.DirectoryReplaced entry) {
    NodeName node = entry.lost().node();
    boolean valid =
        entry.replacement().node().equals(node)
            && entry.replacement().number() > entry.lost().number();
    if (valid
        && ledger.volumes().get(entry.volume())
            instanceof VolumeRecord.Local(var pending, var created)
        && entry.lost().equals(created.get(node))) {
      TreeMap<NodeName, BrickLocation> newPending = new TreeMap<>(pending);
      TreeMap<NodeName, BrickLocation> newCreated = new TreeMap<>(created);
      newPending.put(node, entry.replacement());
      newCreated.remove(node);
      return written(ledger.with(entry.volume(), new VolumeRecord.Local(newPending, newCreated)));
    }
    return rejected("this directory of volume " + entry.volume() + " is not recorded on " + node);
  }

  private static Outcome recordReplacementPending(
      Ledger ledger, LedgerEntry.BrickReplacementPending entry) {
    if (ledger.volumes().get(entry.volume()) instanceof VolumeRecord.Created created
        && created.bricks().contains(entry.replacement().oldBrick())
        && entry.replacement().newBrick().number() > created.highestNumber()) {
      VolumeRecord replacing =
          new VolumeRecord.Created(
              created.id(), created.bricks(), Optional.of(entry.replacement()), created.changes());
      return written(ledger.with(entry.volume(), replacing));
    }
    return rejected("volume " + entry.volume() + " has no such brick to replace");
  }

  private static Outcome recordBrickReplaced(Ledger ledger, LedgerEntry.BrickReplaced entry) {
    if (ledger.volumes().get(entry.volume()) instanceof VolumeRecord.Created created
        && created.replacement().isPresent()) {
      return written(
          ledger.with(
              entry.volume(), BrickSetWriter.replace(created, created.replacement().get())));
    }
    return rejected("volume " + entry.volume() + " has no pending brick replacement");
  }

  private static Outcome changeBricks(Ledger ledger, LedgerEntry.BrickSetEntry entry) {
    Optional<VolumeRecord.Created> changed =
        ledger.volumes().get(entry.volume()) instanceof VolumeRecord.Created created
            ? BrickSetWriter.write(created, entry)
            : Optional.empty();
    return changed
        .map(record -> written(ledger.with(entry.volume(), record)))
        .orElseGet(() -> rejected("the bricks of volume " + entry.volume() + " have changed"));
  }

  private static Outcome detachPeer(Ledger ledger, LedgerEntry.PeerDetached entry) {
    return entry.id().equals(ledger.peers().get(entry.node())) && !ledger.hasBrickOn(entry.node())
        ? written(ledger.withoutPeer(entry.node()))
        : rejected(entry.node() + " has a brick or is not recorded as peer " + entry.id());
  }

  private static int highestNumber(List<BrickLocation> bricks) {
    return bricks.stream().mapToInt(BrickLocation::number).max().orElse(0);
  }

  private static int lowestNumber(List<BrickLocation> bricks) {
    return bricks.stream().mapToInt(BrickLocation::number).min().orElse(0);
  }

  private static Outcome written(Ledger ledger) {
    return new Outcome.Written(ledger);
  }

  private static Outcome rejected(String reason) {
    return new Outcome.Rejected(reason);
  }

  /** Applies the entries that change the bricks of an existing volume. */
  private static final class BrickSetWriter {
    /** Returns empty if the entry is not a valid transition. */
    static Optional<VolumeRecord.Created> write(
        VolumeRecord.Created created, LedgerEntry.BrickSetEntry entry) {
      List<BrickLocation> bricks = created.bricks();
      List<BrickLocation> adding = created.brickChanges().adding();
      List<BrickLocation> unverified = created.brickChanges().unverified();
      List<BrickLocation> superseded = created.brickChanges().superseded();
      List<BrickLocation> emptied = created.brickChanges().emptied();
      boolean valid =
          switch (entry) {
            case LedgerEntry.BrickAdditionPending pending -> {
              adding = pending.bricks();
              superseded = pending.superseded();
              yield bricks.containsAll(superseded)
                  && superseded.size() <= adding.size()
                  && adding.stream().allMatch(brick -> brick.number() > created.highestNumber());
            }
            case LedgerEntry.BricksAdded added -> {
              bricks = with(bricks, adding);
              unverified = with(unverified, adding);
              adding = List.of();
              yield added.bricks().equals(created.brickChanges().adding());
            }
            case LedgerEntry.BricksVerified verified -> {
              unverified = without(unverified, verified.bricks());
              yield created.brickChanges().unverified().containsAll(verified.bricks());
            }
            case LedgerEntry.BricksRemoved removed -> {
              bricks = without(bricks, removed.bricks());
              superseded = List.of();
              yield created.bricks().containsAll(removed.bricks()) && !bricks.isEmpty();
            }
            case LedgerEntry.BricksEmptied reported -> {
              emptied = reported.bricks();
              yield bricks.containsAll(emptied);
            }
          };
      BrickChanges changes = new BrickChanges(adding, unverified, superseded, emptied);
      return valid
          ? Optional.of(update(created, bricks, created.replacement(), changes))
          : Optional.empty();
    }

    /** The new brick starts empty, so it must be verified like one that was added. */
    static VolumeRecord.Created replace(
        VolumeRecord.Created created, VolumeRecord.BrickReplacement replacement) {
      BrickLocation old = replacement.oldBrick();
      BrickLocation added = replacement.newBrick();
      BrickChanges changes = created.brickChanges();
      return update(
          created,
          created.bricks().stream().map(brick -> brick.equals(old) ? added : brick).toList(),
          Optional.empty(),
          new BrickChanges(
              changes.adding(),
              with(changes.unverified(), List.of(added)),
              changes.superseded(),
              changes.emptied()));
    }

    /** Drops the marks of bricks that are no longer part of the volume. */
    private static VolumeRecord.Created update(
        VolumeRecord.Created created,
        List<BrickLocation> bricks,
        Optional<VolumeRecord.BrickReplacement> replacement,
        BrickChanges changes) {
      return new VolumeRecord.Created(
          created.id(),
          bricks,
          replacement.filter(pending -> bricks.contains(pending.oldBrick())),
          Optional.of(
              new BrickChanges(
                  changes.adding(),
                  changes.unverified().stream().filter(bricks::contains).toList(),
                  changes.superseded().stream().filter(bricks::contains).toList(),
                  changes.emptied().stream().filter(bricks::contains).toList())));
    }

    private static List<BrickLocation> with(List<BrickLocation> bricks, List<BrickLocation> more) {
      return Stream.concat(bricks.stream(), more.stream()).toList();
    }

    private static List<BrickLocation> without(
        List<BrickLocation> bricks, List<BrickLocation> removed) {
      return bricks.stream().filter(brick -> !removed.contains(brick)).toList();
    }
  }
}
