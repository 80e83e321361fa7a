package org.personalcontainers.core.check;

import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;

/** Checks that a brick that might contain data is neither recreated nor reused. */
record BrickRules(ValidationContext context, ViolationCollector violations) {
  /**
   * Checks a brick that will be created. Its number must be unused, except by an empty directory
   * from an earlier attempt of the same step.
   */
  void checkNew(Step step, VolumeName volume, BrickLocation location) {
    if (wasCreated(volume, location)) {
      reportPossibleData(step, location, "a brick with this number was already created");
    }
    Optional<Optional<BrickRootContent>> known = context.bricks(location.node(), volume);
    if (known.isEmpty()) {
      reportPossibleData(step, location, "its content is unknown");
    } else if (known.get().isPresent()) {
      checkNew(step, location, known.get().get());
    }
    checkDisk(step, volume, location);
  }

  /** An unmounted disk might contain a brick that is currently not visible. */
  private void checkDisk(Step step, VolumeName volume, BrickLocation location) {
    if (context.hasMarker(volume, location)) {
      return;
    }
    switch (context.missingDisk(location)) {
      case Fact.Known<Optional<HostPath>>(var disk) ->
          disk.ifPresent(mountPoint ->
              reportPossibleData(step, location, "the disk at " + mountPoint + " is not mounted"));
      case Fact.Unknown<Optional<HostPath>> unknown ->
          reportPossibleData(step, location, "it is unknown whether its disk is mounted");
    }
  }

  private void checkNew(Step step, BrickLocation location, BrickRootContent root) {
    BrickId marker = root.markers().get(location.number());
    BrickContent content = root.bricks().get(location.number());
    if (marker == null && content != null) {
      reportPossibleData(step, location, "a directory without a marker exists");
    } else if (marker != null && !marker.equals(location.id())) {
      reportPossibleData(step, location, "its marker has ID " + marker);
    } else if (content != null && !(content instanceof BrickContent.Empty)) {
      reportPossibleData(step, location, "it contains " + content);
    }
  }

  /** Checks that a brick that will be added to a volume has the right marker and is empty. */
  void checkUnused(Step step, VolumeName volume, BrickLocation location) {
    check(step, volume, location, content -> content instanceof BrickContent.Empty);
  }

  /** Checks a brick that will be replaced without approval. */
  void checkBlank(Step step, VolumeName volume, BrickLocation location) {
    check(step, volume, location, BrickContent::isBlank);
  }

  private void check(
      Step step, VolumeName volume, BrickLocation location, Predicate<BrickContent> condition) {
    if (!hasMarkerAndContent(volume, location, condition)) {
      reportPossibleData(step, location, "it was not observed as empty with the right marker");
    }
  }

  /** Returns whether the brick has the right marker and its content matches the condition. */
  private boolean hasMarkerAndContent(
      VolumeName volume, BrickLocation location, Predicate<BrickContent> condition) {
    return context.isCreated(volume, location)
        && context
            .bricks(location.node(), volume)
            .flatMap(known -> known)
            .map(root -> root.bricks().get(location.number()))
            .filter(condition)
            .isPresent();
  }

  /**
   * Checks that a brick that will be replaced is no longer intact, even if the step is approved.
   */
  void checkLost(Step step, VolumeName volume, BrickLocation location) {
    if (context.ledger().volumes().get(volume) instanceof VolumeRecord.Created created
        && !created.brickChanges().emptied().contains(location)
        && hasMarkerAndContent(volume, location, new BrickContent.Claimed(created.id())::equals)) {
      reportPossibleData(step, location, "it is intact, with its marker and volume-id xattr");
    }
  }

  /** Checks that a brick number that will be recorded is not known to have been used. */
  void checkNumber(Step step, VolumeName volume, BrickLocation location) {
    if (location.number()
        <= highestNumber(context.ledger().volumes().get(volume), location.node())) {
      reportPossibleData(
          step, location, "the ledger already has this brick number or a higher one");
    }
    Optional<BrickRootContent> root =
        context.bricks(location.node(), volume).flatMap(known -> known);
    if (root.isPresent() && exists(root.get(), location.number())) {
      reportPossibleData(step, location, "a directory or marker with this number exists");
    }
    checkDisk(step, volume, location);
  }

  private static boolean exists(BrickRootContent root, int number) {
    return root.markers().containsKey(number) || root.bricks().containsKey(number);
  }

  private static int highestNumber(@Nullable VolumeRecord record, NodeName node) {
    int highest = 0;
    switch (record) {
      case null -> {}
      case VolumeRecord.Pending(var bricks) -> {
        for (BrickLocation brick : bricks) {
          highest = Math.max(highest, brick.number());
        }
      }
      case VolumeRecord.Created created -> highest = created.highestNumber();
      case VolumeRecord.Local(var pending, var created) -> {
        highest = Math.max(number(pending.get(node)), number(created.get(node)));
      }
    }
    return highest;
  }

  private static int number(@Nullable BrickLocation location) {
    return location == null ? 0 : location.number();
  }

  private boolean wasCreated(VolumeName volume, BrickLocation location) {
    return switch (context.ledger().volumes().get(volume)) {
      case null -> false;
      case VolumeRecord.Pending pending -> false;
      case VolumeRecord.Local(var pending, var created) ->
          number(created.get(location.node())) == location.number();
      case VolumeRecord.Created(_, var bricks, _, _) -> {
        for (BrickLocation brick : bricks) {
          if (brick.number() == location.number() && brick.node().equals(location.node())) {
            yield true;
          }
        }
        yield false;
      }
    };
  }

  private void reportPossibleData(Step step, BrickLocation location, String message) {
    violations.add(PlanInvariant.BRICK_MAY_HOLD_DATA, step, location + ": " + message);
  }
}
