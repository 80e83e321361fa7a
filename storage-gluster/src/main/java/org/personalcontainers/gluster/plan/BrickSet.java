package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.personalcontainers.core.ledger.BrickChanges;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.BrickStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/** The recorded bricks of a volume, compared with the spec and with Gluster's report. */
record BrickSet(
    VolumeContext context, VolumeRecord.Created created, GlusterVolume actual, BrickLayout layout) {
  BrickSet(VolumeContext context, VolumeRecord.Created created, GlusterVolume actual) {
    this(context, created, actual, BrickLayout.of(context.input(), context.spec(), created));
  }

  /** Returns empty unless the volume was created and the pool reports it. */
  static Optional<BrickSet> of(VolumeContext context) {
    return context.input().ledger().volumes().get(context.spec().name())
            instanceof VolumeRecord.Created created
        ? context
            .observed()
            .filter(actual -> actual.id().equals(created.id()))
            .map(actual -> new BrickSet(context, created, actual))
        : Optional.empty();
  }

  BrickChanges changes() {
    return created.brickChanges();
  }

  Optional<BrickLocation> arbiter() {
    return actual.arbiters() > 0 ? Optional.of(created.bricks().getLast()) : Optional.empty();
  }

  boolean isArbiter(BrickLocation brick) {
    return arbiter().equals(Optional.of(brick));
  }

  /** Returns the bricks that store file contents. */
  List<BrickLocation> replicas() {
    return created.bricks().stream().filter(brick -> !isArbiter(brick)).toList();
  }

  boolean isWanted(BrickLocation brick) {
    return layout.wants(brick, isArbiter(brick));
  }

  /** Returns the nodes that need a new replica. */
  List<NodeName> missingReplicas() {
    return layout.replicaNodes().stream()
        .filter(node -> replicas().stream().noneMatch(b -> b.node().equals(node) && isWanted(b)))
        .toList();
  }

  Optional<NodeName> missingArbiter() {
    return layout.spec().arbiter().filter(_ -> arbiter().filter(this::isWanted).isEmpty());
  }

  boolean matchesSpec() {
    return missingReplicas().isEmpty()
        && missingArbiter().isEmpty()
        && created.bricks().stream().allMatch(this::isWanted)
        && changes().adding().isEmpty()
        && changes().unverified().isEmpty();
  }

  /** Returns the node for the brick that takes this one's place; empty if none is needed. */
  Optional<NodeName> successor(BrickLocation brick) {
    if (isArbiter(brick)) {
      return layout.spec().arbiter();
    }
    if (isWanted(brick) || missingReplicas().contains(brick.node())) {
      return Optional.of(brick.node());
    }
    return missingReplicas().stream()
        .filter(node -> replicas().stream().noneMatch(other -> other.node().equals(node)))
        .findFirst();
  }

  /** A new brick that is no longer wanted, or that lost its directory, is simply removed again. */
  boolean isDiscarded(BrickLocation brick) {
    DirectoryState state = context.directoryAt(brick);
    boolean lost =
        !(state instanceof DirectoryState.InUse
            || state instanceof DirectoryState.Unknown
            || state instanceof DirectoryState.DiskMissing);
    return changes().unverified().contains(brick)
        && (arbiter().isEmpty() || isArbiter(brick))
        && (lost || !isWanted(brick));
  }

  /** Returns whether a replica that can be the source of a new one may exist. */
  boolean mayHaveSource() {
    return replicas().stream()
        .filter(changes()::isTrusted)
        .anyMatch(brick ->
            switch (context.directoryAt(brick)) {
              case DirectoryState.InUse _ -> true;
              case DirectoryState.Unknown _ -> context.input().status(brick.node()).isPresent();
              default -> false;
            });
  }

  boolean has(GlusterVolume report, BrickLocation location) {
    return report.bricks().stream().anyMatch(brick -> context.isAt(brick, location));
  }

  boolean isOnline(GlusterVolume report, BrickLocation location) {
    return report.bricks().stream()
        .anyMatch(brick -> context.isAt(brick, location) && brick.isOnline());
  }

  /** Returns whether the report lists exactly the recorded bricks. */
  boolean isRecorded(GlusterVolume report) {
    return report.bricks().size() == created.bricks().size()
        && created.bricks().stream().allMatch(brick -> has(report, brick));
  }

  /** Returns whether Gluster has a brick that is not verified yet. */
  boolean hasNewBrick() {
    return !changes().unverified().isEmpty()
        || changes().adding().stream().anyMatch(brick -> has(actual, brick));
  }

  /** A volfile filter pauses healing for the second brick, so the option may still be unset. */
  boolean isHealPaused() {
    String value = actual.options().get(GlusterVolume.SELF_HEAL_OPTION);
    int count = actual.bricks().size();
    return value == null ? count == 2 && hasNewBrick() : count > 1 && value.equals("off");
  }

  StorageStep resumeHealing(NodeName executor) {
    return new VolumeStep.SetVolumeOptions(
        executor,
        actual.name(),
        actual.id(),
        new TreeMap<>(Map.of(GlusterVolume.SELF_HEAL_OPTION, "on")));
  }

  Optional<Step> runningChange() {
    VolumeName volume = actual.name();
    return context.runningStep(step ->
        (step instanceof BrickStep.AddBricks add && add.volume().equals(volume))
            || (step instanceof BrickStep.RemoveBricks remove && remove.volume().equals(volume))
            || (step instanceof BrickStep.ReplaceBrick swap && swap.volume().equals(volume)));
  }

  /** Returns whether no command is running, and every reachable member's report matches. */
  boolean allConfirm(Predicate<GlusterVolume> condition) {
    PoolView pool = context.pool();
    return pool.commandBlocker().isEmpty()
        && runningChange().isEmpty()
        && pool.members().stream()
            .filter(member ->
                pool.coordinator()
                    .filter(c -> c.equals(member) || pool.isConnected(c, member))
                    .isPresent())
            .filter(member -> context.input().status(member).isPresent())
            .allMatch(member -> pool.volume(member, actual.name()).filter(condition).isPresent());
  }

  /**
   * Returns whether an interrupted command has changed nothing. Its node stores a change before the
   * others, so it must confirm that too, unless it is down and being replaced.
   */
  boolean confirmsNoChangeBy(NodeName executor) {
    boolean abandoned =
        context.input().status(executor).isEmpty() && !layout.nodes().contains(executor);
    return allConfirm(this::isRecorded)
        && (abandoned
            || context.pool().volume(executor, actual.name()).filter(this::isRecorded).isPresent());
  }

  /** Returns a brick that was added by hand. */
  Optional<Brick> unknownBrick() {
    return actual.bricks().stream()
        .filter(brick -> created.allBricks().noneMatch(location -> context.isAt(brick, location)))
        .filter(brick -> allConfirm(report -> report.bricks().contains(brick)))
        .findFirst();
  }

  /** Returns the entry that the ledger lacks after Gluster has added or removed bricks. */
  Optional<LedgerEntry> unrecordedChange() {
    List<BrickLocation> adding = changes().adding();
    if (!adding.isEmpty() && allConfirm(report -> adding.stream().allMatch(b -> has(report, b)))) {
      return Optional.of(new LedgerEntry.BricksAdded(actual.name(), adding));
    }
    List<BrickLocation> gone = created.bricks().stream().filter(b -> !has(actual, b)).toList();
    int remaining = created.bricks().size() - gone.size();
    boolean removed =
        !gone.isEmpty()
            && allConfirm(report ->
                report.bricks().size() == remaining
                    && gone.stream().noneMatch(brick -> has(report, brick)));
    return removed
        ? Optional.of(new LedgerEntry.BricksRemoved(actual.name(), gone))
        : Optional.empty();
  }
}
