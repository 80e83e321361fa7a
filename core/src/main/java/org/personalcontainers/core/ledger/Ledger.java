package org.personalcontainers.core.ledger;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;

/**
 * Records the resources that must never be created twice, and the operator's approvals. It is
 * stored in Raft.
 *
 * @param revision the spec revision that approvals are bound to
 * @param ranges each node's IP range in each macvlan network
 * @param removed the nodes that the operator has removed from the cluster; other nodes that are
 *     missing from the spec are left unchanged. Empty if there are none
 * @param storageTls empty for an adopted cluster, or one that an earlier version created, until the
 *     operator turns TLS on
 * @param lost the nodes that a recovery gave up and that may still have their former swarm and
 *     Gluster state. They stay locked out, even if they are admitted again. Empty if there are none
 * @param blockVolumes empty until the first block volume is assigned
 */
public record Ledger(
    ClusterId cluster,
    long revision,
    SwarmRecord swarm,
    SortedMap<NodeName, PeerId> peers,
    SortedMap<NetworkName, SortedMap<NodeName, Subnet>> ranges,
    SortedMap<VolumeName, VolumeRecord> volumes,
    SortedSet<ApprovalId> approvals,
    Optional<SortedSet<NodeName>> removed,
    @StoredDefault("{\"all\":[]}") Operations operations,
    Optional<StorageTlsRecord> storageTls,
    Optional<SortedSet<NodeName>> lost,
    Optional<BlockLedger> blockVolumes) {
  public Ledger {
    peers = SortedCopies.copy(peers);
    ranges = SortedCopies.copy(ranges);
    volumes = SortedCopies.copy(volumes);
    approvals = SortedCopies.copy(approvals);
    removed = removed.filter(names -> !names.isEmpty()).map(SortedCopies::copy);
    TreeSet<NodeName> allLost = new TreeSet<>(lost.orElseGet(TreeSet::new));
    operations.recovery().ifPresent(task -> allLost.addAll(task.lostNodes()));
    lost = allLost.isEmpty() ? Optional.empty() : Optional.of(SortedCopies.copy(allLost));
  }

  /** Creates a ledger without removed nodes and operations. */
  public Ledger(
      ClusterId cluster,
      long revision,
      SwarmRecord swarm,
      SortedMap<NodeName, PeerId> peers,
      SortedMap<NetworkName, SortedMap<NodeName, Subnet>> ranges,
      SortedMap<VolumeName, VolumeRecord> volumes,
      SortedSet<ApprovalId> approvals) {
    this(
        cluster,
        revision,
        swarm,
        peers,
        ranges,
        volumes,
        approvals,
        Optional.empty(),
        Operations.NONE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the ledger of a new cluster. */
  public static Ledger empty(ClusterId cluster) {
    return new Ledger(
        cluster,
        1,
        new SwarmRecord.NotCreated(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
  }

  /** Returns a ledger with the swarm pending on the given node, for bootstrap. */
  public Ledger withSwarmPendingOn(NodeName node) {
    if (!(swarm instanceof SwarmRecord.NotCreated)) {
      throw new IllegalStateException("the swarm is already " + swarm.describe());
    }
    return with(new SwarmRecord.Pending(node));
  }

  public SortedMap<NodeName, Subnet> ranges(NetworkName network) {
    return ranges.getOrDefault(network, new TreeMap<>());
  }

  public boolean isRemoved(NodeName node) {
    return removed.filter(names -> names.contains(node)).isPresent();
  }

  public SortedSet<NodeName> lostNodes() {
    return lost.orElseGet(Collections::emptySortedSet);
  }

  /** Returns whether the Gluster peer belongs to a lost node. Such a peer has no vote. */
  public boolean isLostPeer(PeerId id) {
    return lostNodes().stream().anyMatch(node -> id.equals(peers.get(node)));
  }

  Ledger withoutLostNode(NodeName node) {
    TreeSet<NodeName> updated = new TreeSet<>(lostNodes());
    updated.remove(node);
    return copy(next -> next.lost = Optional.of(updated));
  }

  /** Records that the operator has removed the node, which also ends its access to storage. */
  public Ledger withNodeRemoved(NodeName node) {
    TreeSet<NodeName> updated = new TreeSet<>(removed.orElseGet(TreeSet::new));
    updated.add(node);
    Ledger next = with(revision, updated);
    return storageTls.map(tls -> next.with(tls.withoutKey(node))).orElse(next);
  }

  public boolean usesStorageTls() {
    return storageTls.filter(StorageTlsRecord::enabled).isPresent();
  }

  /**
   * Returns whether an operation keeps the volumes unmounted in order to change the TLS setting.
   */
  public boolean isSwitchingStorageTls() {
    OperationTask task = new ClusterTask.SwitchStorageTls(!usesStorageTls());
    return operations.running().stream().anyMatch(operation -> operation.task().equals(task));
  }

  /** Returns the common name of the node's storage certificate, if its key is recorded. */
  public Optional<String> storageName(NodeName node) {
    return storageTls.flatMap(tls -> tls.commonName(cluster, node));
  }

  /** Returns the common names of all machines that can access the volumes with TLS. */
  public SortedSet<String> storageNames() {
    return storageTls.map(tls -> tls.commonNames(cluster)).orElseGet(TreeSet::new);
  }

  public Ledger with(StorageTlsRecord record) {
    return copy(next -> next.storageTls = Optional.of(record));
  }

  /**
   * Returns the ledger for the next spec revision. A removed node that is in the spec again can
   * rejoin.
   */
  public Ledger nextRevision(Collection<NodeName> nodes) {
    TreeSet<NodeName> stillRemoved = new TreeSet<>(removed.orElseGet(TreeSet::new));
    TreeSet<NodeName> readded = new TreeSet<>(stillRemoved);
    stillRemoved.removeAll(nodes);
    readded.removeAll(stillRemoved);
    Ledger next = with(revision + 1, stillRemoved);
    for (NodeName node : readded) {
      next = next.withDirectoriesPending(node);
    }
    return next;
  }

  /**
   * Marks the node's local directories as pending again. By removing the node, the operator
   * accepted the loss of its local data, so the directories can be recreated. If they still exist,
   * they are reused.
   */
  private Ledger withDirectoriesPending(NodeName node) {
    TreeMap<VolumeName, VolumeRecord> updated = new TreeMap<>(volumes);
    updated.replaceAll((_, record) ->
        record instanceof VolumeRecord.Local local ? withDirectoriesPending(node, local) : record);
    return copy(next -> next.volumes = updated);
  }

  private static VolumeRecord withDirectoriesPending(NodeName node, VolumeRecord.Local local) {
    TreeMap<NodeName, BrickLocation> pending = new TreeMap<>(local.pending());
    TreeMap<NodeName, BrickLocation> created = new TreeMap<>(local.created());
    Optional.ofNullable(created.remove(node)).ifPresent(location -> pending.put(node, location));
    return new VolumeRecord.Local(pending, created);
  }

  private Ledger with(long newRevision, SortedSet<NodeName> newRemoved) {
    return copy(next -> {
      next.revision = newRevision;
      next.removed = Optional.of(newRemoved);
    });
  }

  Ledger with(SwarmRecord record) {
    return copy(next -> next.swarm = record);
  }

  Ledger with(NodeName node, PeerId id) {
    return copy(next -> next.peers = SortedCopies.with(peers, node, id));
  }

  Ledger withoutPeer(NodeName node) {
    SortedMap<NodeName, PeerId> updated = SortedCopies.without(peers, node);
    return copy(next -> next.peers = updated);
  }

  /** Returns the bricks of the block store in Gluster's order, or none if it does not exist. */
  public List<BrickLocation> blockStoreBricks() {
    return volumes.get(BlockVolumeName.STORE) instanceof VolumeRecord.Created store
        ? store.bricks()
        : List.of();
  }

  /** Returns whether a Gluster volume has a brick on the node, or is about to get one. */
  public boolean hasBrickOn(NodeName node) {
    return volumes.values().stream()
        .flatMap(record ->
            switch (record) {
              case VolumeRecord.Pending pending -> pending.bricks().stream();
              case VolumeRecord.Created created -> created.allBricks();
              case VolumeRecord.Local _ -> Stream.<BrickLocation>empty();
            })
        .anyMatch(brick -> brick.node().equals(node));
  }

  Ledger with(NetworkName network, NodeName node, Subnet range) {
    TreeMap<NodeName, Subnet> inner = new TreeMap<>(ranges(network));
    inner.put(node, range);
    return copy(next -> next.ranges = SortedCopies.with(ranges, network, SortedCopies.copy(inner)));
  }

  Ledger with(VolumeName volume, VolumeRecord record) {
    return copy(next -> next.volumes = SortedCopies.with(volumes, volume, record));
  }

  Ledger without(VolumeName volume) {
    return copy(next -> next.volumes = SortedCopies.without(volumes, volume));
  }

  public BlockLedger blocks() {
    return blockVolumes.orElse(BlockLedger.NONE);
  }

  public Ledger with(BlockLedger updated) {
    return copy(next -> next.blockVolumes = Optional.of(updated));
  }

  public Ledger with(Operations updated) {
    return copy(next -> next.operations = updated);
  }

  /** Adds the operator's approval of one step. */
  public Ledger withApproval(ApprovalId approval) {
    TreeSet<ApprovalId> updated = new TreeSet<>(approvals);
    updated.add(approval);
    return copy(next -> next.approvals = updated);
  }

  /**
   * Consumes an approval before the step is dispatched. The approval is restored if the step had no
   * effect.
   */
  public Ledger withoutApproval(ApprovalId approval) {
    TreeSet<ApprovalId> updated = new TreeSet<>(approvals);
    updated.remove(approval);
    return copy(next -> next.approvals = updated);
  }

  /** Returns the bricks that were created by hand and are still part of a volume. */
  public List<BrickLocation> adoptedBricks() {
    return volumes.values().stream()
        .flatMap(volume ->
            volume instanceof VolumeRecord.Created created
                ? created.bricks().stream()
                : Stream.empty())
        .filter(brick -> brick.adoptedPath().isPresent())
        .toList();
  }

  private Ledger copy(Consumer<Components> change) {
    Components next = new Components();
    change.accept(next);
    return new Ledger(
        cluster,
        next.revision,
        next.swarm,
        next.peers,
        next.ranges,
        next.volumes,
        next.approvals,
        next.removed,
        next.operations,
        next.storageTls,
        next.lost,
        next.blockVolumes);
  }

  /** The components of a modified copy. */
  private final class Components {
    private long revision = revision();
    private SwarmRecord swarm = swarm();
    private SortedMap<NodeName, PeerId> peers = peers();
    private SortedMap<NetworkName, SortedMap<NodeName, Subnet>> ranges = ranges();
    private SortedMap<VolumeName, VolumeRecord> volumes = volumes();
    private SortedSet<ApprovalId> approvals = approvals();
    private Optional<SortedSet<NodeName>> removed = removed();
    private Operations operations = operations();
    private Optional<StorageTlsRecord> storageTls = storageTls();
    private Optional<SortedSet<NodeName>> lost = lost();
    private Optional<BlockLedger> blockVolumes = blockVolumes();
  }

  /**
   * Returns whether the user can cancel the task now. Canceling stops its jobs and undoes nothing.
   */
  public boolean canCancel(OperationTask running) {
    return switch (running) {
      case VolumeTask.HealFiles _,
          VolumeTask.ResolveSplitBrain _,
          VolumeTask.DeleteVolume _,
          VolumeTask.ChangeBricks _,
          MaintenanceTask.ReplaceNode _ ->
          true;
      case BlockVolumeTask.MoveBlockVolume _,
          DataTask _,
          WorkloadTask.Backup _,
          WorkloadTask.Rebalance _,
          BlockVolumeTask.VerifyCopies _ ->
          true;
      case BlockVolumeTask.PrepareVolume _, WorkloadTask.PullImages _ -> true;
      case MaintenanceTask.ShutDown task -> task.isReversible();
      case MaintenanceTask.MaintainNodes task ->
          task.phase() != MaintenanceTask.MaintainNodes.Phase.INSTALL;
      case VolumeTask.ReplicateVolume task ->
          volumes().get(task.name()) instanceof VolumeRecord.Local;
      // In the last phase, canceling only starts the services without waiting for all mounts.
      case ClusterTask.SwitchStorageTls task -> usesStorageTls() == task.enabled();
      case ClusterTask.RecoverCluster _ -> false;
      // It must delete its volume. Each of its checks has a time limit.
      case ClusterTask.SelfTest _ -> false;
    };
  }

  /**
   * Returns the task of the volume's latest replication, unless it has succeeded or was canceled.
   */
  public Optional<VolumeTask.ReplicateVolume> unfinishedReplication(VolumeName volume) {
    return operations().unfinished().reversed().stream()
        .filter(operation ->
            operation.task() instanceof VolumeTask.ReplicateVolume task
                && task.name().equals(volume))
        .findFirst()
        .filter(operation ->
            operation.isRunning()
                || (operation.state() == Operation.State.FAILED
                    && volumes().get(volume) instanceof VolumeRecord.Created))
        .map(operation -> (VolumeTask.ReplicateVolume) operation.task());
  }
}
