package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.operation.BlockVolumeTask;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.BrickFenceCheck;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.step.BlockStep;
import org.personalcontainers.core.step.MemberStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;

/**
 * Attaches each block volume on the node where it belongs, and labels that node so that swarm runs
 * the volume's services there. A volume moves only after its holder has confirmed the detach, or a
 * quorum of bricks has confirmed the holder's fence. An instance is used for one pass.
 */
final class BlockVolumePlanner {
  private static final long INITIAL_BYTES = 1L << 30;

  private static final long MAX_GROWTH_BYTES = 4L << 30;
  private static final int GROWTH_PERCENT = 60;

  /** A volume of this size has enough room left at a higher usage. */
  private static final long LARGE_BYTES = 16L << 30;

  private static final int LARGE_GROWTH_PERCENT = 75;

  private final PlanningInput input;
  private final PlanBuilder builder;
  private final BlockLedger ledger;
  private final BlockPlacement placement;
  private final BrickFencePlanner fence;
  private final BrickFenceCheck fenceCheck;

  /**
   * The steps that need space in the block store. They share a lock, so the smallest goes first: a
   * step that does not fit is planned again and again, and must not block one that fits.
   */
  private final List<Allocation> allocations = new ArrayList<>();

  private record Allocation(BlockVolumeName volume, long bytes, BlockStep step) {}

  private BlockVolumePlanner(PlanningInput input, PlanBuilder builder) {
    this.input = input;
    this.builder = builder;
    this.ledger = input.ledger().blocks();
    this.placement = new BlockPlacement(input);
    this.fence = new BrickFencePlanner(input, placement, builder);
    this.fenceCheck = new BrickFenceCheck(input);
  }

  static void plan(PlanningInput input, PlanBuilder builder) {
    new BlockVolumePlanner(input, builder).plan();
  }

  private void plan() {
    fence.plan();
    input
        .swarm()
        .ifPresent(view -> view.cluster().nodes().values().forEach(member -> label(view, member)));
    input.statuses().keySet().forEach(this::detachUnrecorded);
    ledger
        .volumes()
        .forEach((volume, record) -> record.holder().ifPresent(_ -> planHeld(volume, record)));
    placement.claims().forEach(this::assign);
    allocations.sort(Comparator.comparingLong(Allocation::bytes));
    allocations.forEach(next -> builder.add(subject(next.volume()), next.step()));
  }

  /** Also covers nodes that are down, so that no task starts there when they return. */
  private void label(PlanningInput.SwarmView view, SwarmNode member) {
    NodeName node = member.hostname();
    SortedMap<LabelName, String> labels = new TreeMap<>(member.labels());
    labels.keySet().removeIf(label -> label.value().startsWith(BlockVolumeName.LABEL_PREFIX));
    for (BlockVolumeName volume : ledger.heldBy(node)) {
      // A reinstalled node also has a former member, which gets no new label.
      boolean mounted =
          placement
              .status(node)
              .filter(_ -> input.member(node).equals(Optional.of(member)))
              .map(_ -> isMounted(volume, node))
              .orElse(member.labels().containsKey(volume.label()));
      if (mounted && placement.belongsOn(volume, node)) {
        labels.put(volume.label(), BlockVolumeName.LABEL_VALUE);
      }
    }
    if (!labels.equals(member.labels()) && input.spec().nodes().containsKey(node)) {
      builder.add(
          PlanSubject.Kind.LABELS.named(node),
          new MemberStep.LabelNode(view.via(), member.id(), node, member.labels(), labels));
    }
  }

  private boolean isMounted(BlockVolumeName volume, NodeName node) {
    return placement
        .status(node)
        .flatMap(status -> status.device(volume))
        .filter(device ->
            device.state() == BlockStatus.State.MOUNTED && isRecorded(volume, node, device))
        .isPresent();
  }

  private boolean isRecorded(BlockVolumeName volume, NodeName node, BlockStatus.Device device) {
    return ledger
        .volume(volume)
        .filter(it -> it.held() && it.node().equals(node) && it.generation() == device.generation())
        .isPresent();
  }

  /** A node that returns after a fence still has its old devices. */
  private void detachUnrecorded(NodeName node) {
    placement
        .status(node)
        .ifPresent(status ->
            status
                .devices()
                .forEach((volume, device) -> {
                  if (!isRecorded(volume, node, device)) {
                    detach(volume, node, device.generation());
                  }
                }));
  }

  private void planHeld(BlockVolumeName volume, BlockLedger.Volume record) {
    NodeName node = record.node();
    Optional<BlockStatus> status = placement.status(node);
    Optional<BlockStatus.Device> device = status.flatMap(known -> known.device(volume));
    boolean detached =
        status.filter(known -> known.hasReleased(volume, record.generation())).isPresent();
    if (detached || fenceCheck.isConfirmed(node)) {
      write(volume, new LedgerEntry.BlockReleased(volume, node, record.generation(), !detached));
    } else if (status.isEmpty()) {
      await(
          volume,
          node,
          placement.isLost(node) && !placement.belongsOn(volume, node)
              ? "a majority of the bricks to fence " + node
              : node + " to report the volume");
    } else if (device.filter(found -> !isRecorded(volume, node, found)).isPresent()) {
      await(volume, node, "the former device to be detached");
    } else if (!record.created() && isMounted(volume, node)) {
      write(volume, new LedgerEntry.BlockCreated(volume));
    } else if (!placement.belongsOn(volume, node)
        || device.filter(found -> found.state() == BlockStatus.State.FAILED).isPresent()) {
      detach(volume, node, record.generation());
    } else {
      Optional.ofNullable(placement.claims().get(volume))
          .map(BlockPlacement.Claim::group)
          .ifPresent(group ->
              device.ifPresentOrElse(
                  found -> grow(volume, node, found, group), () -> attach(volume, record, group)));
    }
  }

  /**
   * Waits for the label to be removed, because swarm would restart the tasks that it stops. A
   * drained node gets no tasks, so it does not need to wait.
   */
  private void detach(BlockVolumeName volume, NodeName node, long generation) {
    if (input.spec().nodes().containsKey(node)
        && input
            .member(node)
            .filter(member -> member.availability() != Availability.DRAIN)
            .filter(member -> member.labels().containsKey(volume.label()))
            .isPresent()) {
      await(volume, node, "swarm to stop the services that use the volume");
    } else {
      builder.add(
          subject(volume), new BlockStep.DetachVolume(node, Optional.of(volume), generation));
    }
  }

  private void attach(BlockVolumeName volume, BlockLedger.Volume record, BlockVolumeGroup group) {
    NodeName node = record.node();
    boolean attachedElsewhere =
        input.statuses().keySet().stream()
            .filter(other -> !ledger.fenced().contains(other))
            .anyMatch(other ->
                placement.status(other).flatMap(status -> status.device(volume)).isPresent());
    if (!ledger.fenced().stream().allMatch(fenceCheck::isConfirmed)) {
      await(volume, node, "a majority of the bricks to enforce the fence");
    } else if (!ledger.fenced().isEmpty()
        && placement
            .status(node)
            .filter(status ->
                status.fenceEnforced() && status.fence().generation() == ledger.fenceGeneration())
            .isEmpty()) {
      await(volume, node, "the node to stop using the bricks of fenced nodes");
    } else if (attachedElsewhere) {
      await(volume, node, "another node to detach the volume");
    } else if (!placement.hasStore(node)) {
      await(volume, node, "volume " + BlockVolumeName.STORE + " to be mounted");
    } else if (record.created()) {
      builder.add(
          subject(volume),
          new BlockStep.AttachVolume(
              node, volume, record.generation(), Optional.empty(), savedShards(volume)));
    } else {
      long bytes = Math.min(group.initialBytes(volume).orElse(INITIAL_BYTES), limit(volume, group));
      var step = new BlockStep.AttachVolume(node, volume, record.generation(), Optional.of(bytes));
      allocations.add(new Allocation(volume, bytes, step));
    }
  }

  private Optional<HostPath> savedShards(BlockVolumeName volume) {
    return input.ledger().operations().running(DataTask.ResolveCopies.class).stream()
        .filter(task -> task.name().equals(volume) && task.phase() == DataTask.Phase.WORKING)
        .map(task -> task.saveDirectory(task.keep()))
        .findFirst();
  }

  private static long limit(BlockVolumeName volume, BlockVolumeGroup group) {
    return Math.min(group.limitBytes().getOrDefault(volume, 0L), BlockVolumeGroup.MAX_LIMIT_BYTES);
  }

  private void grow(
      BlockVolumeName volume, NodeName node, BlockStatus.Device device, BlockVolumeGroup group) {
    long size = device.sizeBytes();
    Optional<BlockVolumeTask.PrepareVolume> copy =
        input.ledger().operations().running(BlockVolumeTask.PrepareVolume.class).stream()
            .filter(task -> task.name().equals(volume))
            .findFirst();
    // Only the copy writes to a stopped stack's volume, and some nodes unmount a volume to enlarge
    // it.
    boolean isFilling =
        device.usedPercent() >= (size < LARGE_BYTES ? GROWTH_PERCENT : LARGE_GROWTH_PERCENT)
            && copy.filter(task -> input.stacks().get(task.stack()) instanceof DesiredStack.Stopped)
                .isEmpty();
    long wanted =
        isFilling
            ? size + Math.min(size, MAX_GROWTH_BYTES)
            : group.initialBytes(volume).orElse(size);
    long requested = copy.map(BlockVolumeTask.PrepareVolume::sizeBytes).orElse(0L);
    long grown = Math.min(limit(volume, group), Math.max(wanted, requested));
    if (device.state() == BlockStatus.State.ATTACHING) {
      await(volume, node, "the volume to be checked and mounted");
    } else if (grown - size >= BlockVolumeName.SHARD_BYTES) {
      var step = new BlockStep.GrowVolume(node, volume, device.generation(), grown);
      allocations.add(new Allocation(volume, grown - size, step));
    }
  }

  private void assign(BlockVolumeName volume, BlockPlacement.Claim claim) {
    if (ledger.holder(volume).isEmpty()) {
      claim
          .target()
          .filter(node -> !placement.isLost(node))
          .ifPresentOrElse(
              node ->
                  write(
                      volume,
                      new LedgerEntry.BlockAssigned(
                          volume, claim.stack(), node, fence.nextGeneration())),
              () ->
                  builder.waitFor(
                      subject(volume),
                      "an active node that has mounted volume %s and satisfies the constraints of %s"
                          .formatted(BlockVolumeName.STORE, claim.group().services())));
    }
  }

  private void write(BlockVolumeName volume, LedgerEntry entry) {
    builder.add(subject(volume), new WriteLedger(entry));
  }

  private void await(BlockVolumeName volume, NodeName node, String prerequisite) {
    builder.waitFor(subject(volume), node, prerequisite);
  }

  private static PlanSubject subject(BlockVolumeName volume) {
    return PlanSubject.Kind.BLOCK_VOLUME.named(volume);
  }
}
