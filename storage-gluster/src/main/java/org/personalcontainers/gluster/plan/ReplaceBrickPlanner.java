package org.personalcontainers.gluster.plan;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.ApprovalIds;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick;
import org.personalcontainers.core.step.BrickStep.ReplaceBrick.Loss;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.plan.VolumeContext.DirectoryState;

/**
 * Replaces a lost brick with an empty one on the node that the spec wants, after the operator
 * approves it. An instance is used for one pass.
 */
final class ReplaceBrickPlanner {
  private final VolumeContext context;
  private final VolumeRecord.Created created;
  private final PlanBuilder builder;

  private final BrickSet bricks;

  ReplaceBrickPlanner(BrickSet bricks, PlanBuilder builder) {
    this.context = bricks.context();
    this.created = bricks.created();
    this.builder = builder;
    this.bricks = bricks;
  }

  /**
   * Requests approval before any change. Once approved, the new brick's location is recorded in the
   * ledger.
   */
  void proposeIfNeeded(BrickLocation brick) {
    if (isLost(brick) && created.replacement().filter(this::isStillNeeded).isEmpty()) {
      propose(brick, bricks.actual());
    }
  }

  /** A brick that cannot be inspected counts as lost only if the spec wants it elsewhere. */
  private boolean isLost(BrickLocation brick) {
    return switch (context.directoryAt(brick)) {
      case DirectoryState.InUse _ -> isEmptied(brick);
      case DirectoryState.Unknown _ ->
          context.input().status(brick.node()).isEmpty()
              && !bricks.isOnline(bricks.actual(), brick)
              && !bricks.successor(brick).equals(Optional.of(brick.node()));
      case DirectoryState.DiskMissing _ -> !bricks.isWanted(brick);
      case DirectoryState.Absent _, DirectoryState.Ready _, DirectoryState.Foreign _ -> true;
    };
  }

  /** A second emptied brick would be used as a source for the new one. */
  private boolean isEmptied(BrickLocation brick) {
    return bricks.changes().emptied().equals(List.of(brick)) && created.bricks().size() > 1;
  }

  boolean isBeingReplaced(BrickLocation brick) {
    return created
        .replacement()
        .filter(this::isStillNeeded)
        .filter(replacement -> replacement.oldBrick().equals(brick))
        .isPresent();
  }

  /** The replacement is canceled if the old brick comes back, or the spec wants another node. */
  private boolean isStillNeeded(VolumeRecord.BrickReplacement replacement) {
    BrickLocation old = replacement.oldBrick();
    return isDone(replacement, bricks.actual())
        || ((!(context.directoryAt(old) instanceof DirectoryState.InUse) || isEmptied(old))
            && bricks.successor(old).equals(Optional.of(replacement.newBrick().node())));
  }

  private void propose(BrickLocation lost, GlusterVolume actual) {
    BrickLocation newBrick = nextLocation(bricks.successor(lost).orElse(lost.node()));
    context
        .creationBlocker(newBrick)
        .ifPresentOrElse(
            reason -> builder.addWaiting(context.subject(), newBrick.node(), reason),
            () -> propose(lost, newBrick, actual));
  }

  private void propose(BrickLocation lost, BrickLocation newBrick, GlusterVolume actual) {
    ReplaceBrick step = step(lost, newBrick, actual);
    if (step.impact() == Impact.SAFE || isApproved(step)) {
      VolumeRecord.BrickReplacement replacement = new VolumeRecord.BrickReplacement(lost, newBrick);
      builder.add(
          context.subject(),
          new WriteLedger(new LedgerEntry.BrickReplacementPending(actual.name(), replacement)));
    } else {
      builder.add(context.subject(), step);
    }
  }

  void resume(VolumeRecord.BrickReplacement replacement, GlusterVolume actual) {
    boolean finished = context.runningStep(this::isReplacement).isEmpty();
    if (finished && isDone(replacement, actual)) {
      builder.add(context.subject(), new WriteLedger(new LedgerEntry.BrickReplaced(actual.name())));
    } else if (isStillNeeded(replacement)) {
      advance(replacement, actual);
    }
  }

  private void advance(VolumeRecord.BrickReplacement replacement, GlusterVolume actual) {
    switch (context.directoryAt(replacement.newBrick())) {
      case DirectoryState.Absent absent -> context.createBrick(builder, replacement.newBrick());
      case DirectoryState.Ready(boolean complete) -> {
        if (complete) {
          replace(replacement, actual);
        } else {
          context.createBrick(builder, replacement.newBrick());
        }
      }
      case DirectoryState.InUse _, DirectoryState.Foreign _ -> retryElsewhere(replacement, actual);
      case DirectoryState.Unknown(String reason) ->
          builder.addWaiting(
              context.subject(), replacement.newBrick().node(), new Reason.Unknown(reason));
      case DirectoryState.DiskMissing(HostPath disk) ->
          context.waitForDisk(builder, replacement.newBrick().node(), disk);
    }
  }

  /**
   * The new directory is in use but is not part of the volume. Once all members confirm that,
   * another directory is chosen.
   */
  private void retryElsewhere(VolumeRecord.BrickReplacement replacement, GlusterVolume actual) {
    Optional<Step> running = context.runningStep(this::isReplacement);
    if (running.isPresent()) {
      builder.addWaiting(context.subject(), new Reason.Busy(running.get()));
    } else if (replacement.oldBrick().node().equals(replacement.newBrick().node())
        ? context.pool().isFullyConnected() && context.pool().allReportedVolumes()
        : bricks.confirmsNoChangeBy(replacement.newBrick().node())) {
      propose(replacement.oldBrick(), actual);
    } else {
      builder.waitFor(
          context.subject(), "all Gluster nodes to confirm that no volume uses the new brick");
    }
  }

  private boolean isReplacement(Step step) {
    return step instanceof ReplaceBrick replace && replace.volume().equals(context.spec().name());
  }

  private boolean isDone(VolumeRecord.BrickReplacement replacement, GlusterVolume actual) {
    return actual.bricks().stream().anyMatch(brick -> context.isAt(brick, replacement.newBrick()));
  }

  private void replace(VolumeRecord.BrickReplacement replacement, GlusterVolume actual) {
    Optional<Reason> blocker =
        context
            .pool()
            .commandBlocker()
            .or(() -> context.pool().missingQuorum(replacement.newBrick().node()))
            .or(() ->
                new PeerHandshakeCheck(context.input(), context.pool())
                    .unfinished(replacement.newBrick().node()))
            .<Reason>map(Reason.Prerequisite::new)
            .or(() -> checkExecutorView(replacement))
            .or(() -> checkSource(replacement.oldBrick()))
            .or(() -> checkSafety(replacement));
    blocker.ifPresentOrElse(
        reason -> reportBlocked(replacement.oldBrick(), reason),
        () ->
            builder.add(
                context.subject(), step(replacement.oldBrick(), replacement.newBrick(), actual)));
  }

  /**
   * If too few other bricks are online, the replacement can wait forever, so the operator is asked
   * to bring bricks back.
   */
  private void reportBlocked(BrickLocation old, Reason reason) {
    builder.addWaiting(context.subject(), reason);
    if (reason instanceof Reason.Unsafe) {
      builder.addWaiting(
          context.subject(),
          old.node(),
          VolumeRepairPlanner.brickMissing(
              old, "mount its disk, or bring the nodes with the other bricks back online"));
    }
  }

  /**
   * The node that runs the command must know the volume too; it may have just rejoined the pool.
   */
  private Optional<Reason> checkExecutorView(VolumeRecord.BrickReplacement replacement) {
    NodeName executor = replacement.newBrick().node();
    return volumeOn(executor).isPresent()
        ? Optional.empty()
        : Optional.of(new Reason.Unknown(executor + " has not reported the volume's status"));
  }

  /**
   * Checks the view of every member that sees a majority of the pool. A member that just rejoined
   * can have an incomplete view and is ignored.
   */
  private Optional<Reason> checkSafety(VolumeRecord.BrickReplacement replacement) {
    return context.pool().members().stream()
        .filter(member -> context.pool().missingQuorum(member).isEmpty())
        .flatMap(member ->
            volumeOn(member).flatMap(volume -> checkSafety(replacement, member, volume)).stream())
        .findFirst();
  }

  private Optional<Reason> checkSource(BrickLocation old) {
    return created.bricks().size() == 1
            || bricks.replicas().stream()
                .anyMatch(b -> !b.equals(old) && bricks.changes().isTrusted(b))
        ? Optional.empty()
        : Optional.of(new Reason.Unsafe(List.of("no other brick has a verified copy")));
  }

  private Optional<GlusterVolume> volumeOn(NodeName member) {
    return context.pool().volume(member, context.spec().name());
  }

  /**
   * Data that only the old brick has must not be lost. The other online bricks must form a
   * majority. While heals are pending, all of them must be online, because any of them can have the
   * newest data.
   */
  private Optional<Reason> checkSafety(
      VolumeRecord.BrickReplacement replacement, NodeName reporter, GlusterVolume actual) {
    List<Brick> others =
        actual.bricks().stream()
            .filter(brick -> !context.isAt(brick, replacement.oldBrick()))
            .toList();
    long up = others.stream().filter(Brick::isOnline).count();
    boolean healed = actual.isHealed();
    if (others.isEmpty()) {
      return Optional.of(new Reason.Unsafe(List.of("this is the volume's only brick")));
    }
    if (healed ? up > actual.bricks().size() / 2 : up == others.size() && up > 1) {
      return Optional.empty();
    }
    String reason =
        reporter + " reports only " + up + " of the " + others.size() + " other bricks online";
    return Optional.of(new Reason.Unsafe(List.of(reason)));
  }

  /**
   * The new brick's node runs the command, so that the approval ID does not depend on the
   * coordinator.
   */
  private ReplaceBrick step(BrickLocation old, BrickLocation newBrick, GlusterVolume actual) {
    Loss loss =
        context.isBlank(old) && old.node().equals(newBrick.node()) ? Loss.NONE : Loss.REPLICA;
    return new ReplaceBrick(
        newBrick.node(),
        actual.name(),
        actual.id(),
        old,
        newBrick,
        loss,
        context.input().formerPeers(List.of(old)));
  }

  private boolean isApproved(StorageStep step) {
    var ledger = context.input().ledger();
    return ledger.approvals().contains(ApprovalIds.idFor(step, ledger.revision()));
  }

  /** A reused disk can contain bricks that are not in the ledger. */
  private BrickLocation nextLocation(NodeName node) {
    return context.location(node, context.nextBrickNumber(List.of(node), created.highestNumber()));
  }
}
