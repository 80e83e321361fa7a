package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.VolumeStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Creates a volume in three stages: it records the brick locations in the ledger, creates empty
 * bricks with markers, and creates the volume from exactly these bricks. A failed attempt leaves
 * volume-id xattrs on its bricks, so the next attempt uses new brick numbers.
 */
record VolumeCreationPlanner(VolumeContext context, PlanBuilder builder) {
  void chooseLocations() {
    recordPending(BrickNodeSelector.of(context.input(), context.spec()), 0);
  }

  /** Records nothing if any node reports an existing volume with this name. */
  private void recordPending(List<NodeName> nodes, int highestUsed) {
    context
        .input()
        .volume(context.spec().name())
        .ifPresentOrElse(
            actual -> builder.addWaiting(context.subject(), nameConflict(actual)),
            () -> recordNextNumber(nodes, highestUsed));
  }

  private void recordNextNumber(List<NodeName> nodes, int highestUsed) {
    int number = context.nextBrickNumber(nodes, highestUsed);
    List<BrickLocation> locations =
        nodes.stream().map(node -> context.location(node, number)).toList();
    if (locations.stream().allMatch(this::isFree)) {
      builder.add(
          context.subject(),
          new WriteLedger(new LedgerEntry.VolumePending(context.spec().name(), locations)));
    }
  }

  /** A brick number can be used only if the node can inspect that location. */
  private boolean isFree(BrickLocation location) {
    switch (context.directoryAt(location)) {
      case DirectoryState.Unknown unknownState ->
          builder.addWaiting(
              context.subject(),
              location.node(),
              cannotInspect(
                  location.node(), "cannot inspect the brick directory: " + unknownState.reason()));
      case DirectoryState.DiskMissing(HostPath disk) ->
          context.waitForDisk(builder, location.node(), disk);
      case DirectoryState.Absent _,
          DirectoryState.Ready _,
          DirectoryState.InUse _,
          DirectoryState.Foreign _ -> {
        return true;
      }
    }
    return false;
  }

  /** The choice of brick nodes is final, so the reason names the blocking node and a remedy. */
  private Reason cannotInspect(NodeName node, String detail) {
    if (!context.input().spec().nodes().containsKey(node)) {
      return new Reason.NeedsOperator(
          "the volume needs a brick on " + node + ", which is no longer in cluster.yml",
          "add " + node + " to cluster.yml again until the volume is created");
    }
    return context.input().status(node).isPresent()
        ? new Reason.Unknown(detail)
        : new Reason.Unreachable(
            "the volume needs a brick on this node; power it on, or replace it with a new node of"
                + " the same name");
  }

  void createPending(VolumeRecord.Pending pending) {
    Optional<GlusterVolume> actual = context.observed();
    if (actual.isPresent()) {
      recordCreated(actual.get(), pending.bricks());
    } else if (pending.bricks().stream().anyMatch(this::isUnusable)) {
      retryWithNewBricks(pending.bricks());
    } else if (pending.bricks().stream().allMatch(this::isComplete)) {
      create(pending.bricks());
    } else {
      pending.bricks().forEach(this::prepareBrick);
    }
  }

  private void recordCreated(GlusterVolume actual, List<BrickLocation> pending) {
    if (!pending.stream().allMatch(location -> hasBrick(actual, location))) {
      builder.addWaiting(context.subject(), nameConflict(actual));
    } else if (!isMajorityMarked(pending)) {
      abandon(actual, pending);
    } else {
      builder.add(
          context.subject(),
          new WriteLedger(new LedgerEntry.VolumeCreated(context.spec().name(), actual.id())));
    }
  }

  /**
   * Gluster does not sync the volume-id xattrs, so a power cut on all nodes can lose them. A
   * minority of bricks cannot restore the others.
   */
  private boolean isMajorityMarked(List<BrickLocation> locations) {
    long marked = locations.stream().filter(this::isIntact).count();
    return marked * 2 > locations.size();
  }

  /**
   * Deletes the volume if all bricks can be inspected and most have no xattr, because no more
   * xattrs will appear.
   */
  private void abandon(GlusterVolume actual, List<BrickLocation> locations) {
    // other nodes report the volume before the step ends
    Optional<Step> running = context.runningStep(this::isCreatingOrDeleting);
    Optional<BrickLocation> blank = locations.stream().filter(this::isComplete).findFirst();
    if (running.isPresent()) {
      builder.addWaiting(context.subject(), new Reason.Busy(running.get()));
    } else if (blank.isPresent()
        && locations.stream().allMatch(location -> isComplete(location) || isUnusable(location))
        && context.pool().isFullyConnected()
        && context.pool().isUnusedEverywhere(actual)) {
      builder.add(
          context.subject(),
          new VolumeStep.DeleteIncompleteVolume(
              blank.get().node(), context.spec().name(), actual.id(), blank.get()));
    } else {
      builder.waitFor(context.subject(), "a majority of its bricks to store the volume ID");
      locations.forEach(this::prepareBrick);
    }
  }

  private boolean isIntact(BrickLocation location) {
    return context.directoryAt(location) instanceof DirectoryState.InUse(boolean intact) && intact;
  }

  private boolean hasBrick(GlusterVolume actual, BrickLocation location) {
    PeerId host = context.input().ledger().peers().get(location.node());
    return actual.bricks().stream()
        .anyMatch(brick -> brick.host().equals(host) && brick.path().equals(location.path()));
  }

  private Reason nameConflict(GlusterVolume actual) {
    return new Reason.NeedsOperator(
        "a Gluster volume named %s already exists with different bricks (ID %s)"
            .formatted(actual.name(), actual.id()),
        "use another volume name in cluster.yml, or delete the existing volume manually");
  }

  private boolean isUnusable(BrickLocation location) {
    return switch (context.directoryAt(location)) {
      case DirectoryState.InUse inUse -> true;
      case DirectoryState.Foreign foreign -> true;
      case DirectoryState.Ready _,
          DirectoryState.Absent _,
          DirectoryState.Unknown _,
          DirectoryState.DiskMissing _ ->
          false;
    };
  }

  /** Retries only if all members confirm that no volume uses these bricks. */
  private void retryWithNewBricks(List<BrickLocation> unusable) {
    // Gluster sets the xattrs before the volume is visible
    Optional<Step> running = context.runningStep(this::isCreatingOrDeleting);
    if (running.isPresent()) {
      builder.addWaiting(context.subject(), new Reason.Busy(running.get()));
    } else if (context.pool().isFullyConnected()
        && context.pool().isAbsentEverywhere(context.spec().name())) {
      int used = unusable.stream().mapToInt(BrickLocation::number).max().orElse(0);
      recordPending(unusable.stream().map(BrickLocation::node).toList(), used);
    } else {
      builder.waitFor(
          context.subject(),
          "all Gluster nodes to confirm that no volume uses the bricks left by a failed volume"
              + " creation");
    }
  }

  private boolean isCreatingOrDeleting(Step step) {
    return context.isCreation(step)
        || (step instanceof VolumeStep.DeleteIncompleteVolume deletion
            && deletion.volume().equals(context.spec().name()));
  }

  private boolean isComplete(BrickLocation location) {
    return context.directoryAt(location) instanceof DirectoryState.Ready(boolean complete)
        && complete;
  }

  private void prepareBrick(BrickLocation location) {
    switch (context.directoryAt(location)) {
      case DirectoryState.Absent absent -> context.createBrick(builder, location);
      case DirectoryState.Ready(boolean complete) -> {
        if (!complete) {
          context.createBrick(builder, location);
        }
      }
      case DirectoryState.Unknown(String reason) ->
          builder.addWaiting(
              context.subject(), location.node(), cannotInspect(location.node(), reason));
      case DirectoryState.DiskMissing(HostPath disk) ->
          context.waitForDisk(builder, location.node(), disk);
      case DirectoryState.InUse _, DirectoryState.Foreign _ -> {}
    }
  }

  private void create(List<BrickLocation> locations) {
    if (!context.pool().isFullyConnected()) {
      builder.waitFor(context.subject(), "all Gluster nodes to be connected to each other");
    } else if (!context.pool().isAbsentEverywhere(context.spec().name())) {
      builder.waitFor(
          context.subject(), "all Gluster nodes to confirm that the volume does not exist yet");
    } else {
      builder.add(
          context.subject(),
          new VolumeStep.CreateVolume(
              context.pool().coordinator().orElseThrow(),
              context.spec().name(),
              locations,
              context.spec().arbiter().isPresent() ? 1 : 0,
              VolumeOptions.forNewVolume(context.input(), context.spec().name())));
    }
  }
}
