package org.personalcontainers.core.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.VolumeId;

/**
 * What remains of a Gluster volume after some nodes are lost for good.
 *
 * @param sources the remaining bricks that hold the files; an arbiter is never one of them
 */
public record SurvivingBricks(Outcome outcome, List<BrickLocation> sources) {
  public SurvivingBricks {
    sources = List.copyOf(sources);
  }

  /** Recovery changes the volume only if the outcome is {@code MINORITY}. */
  public enum Outcome {
    /** More than half of the bricks remain, so the volume keeps working. */
    MAJORITY,
    /** The volume works again once it is reduced to the sources. */
    MINORITY,
    /** Only the arbiter remains, which has the names of the files but not their content. */
    ARBITER_ONLY,
    NO_COPY,
    /** A remaining node has not reported its brick, or the brick's disk is not mounted. */
    UNKNOWN
  }

  /** Checks a volume that the ledger lists as created. */
  public static SurvivingBricks of(PlanningInput input, Set<NodeName> lost, VolumeName name) {
    if (!(input.ledger().volumes().get(name) instanceof VolumeRecord.Created created)) {
      throw new IllegalArgumentException("volume " + name + " is not a Gluster volume");
    }
    List<BrickLocation> remaining =
        created.bricks().stream().filter(brick -> !lost.contains(brick.node())).toList();
    if (2 * remaining.size() > created.bricks().size()) {
      return new SurvivingBricks(Outcome.MAJORITY, List.of());
    }
    List<BrickLocation> sources = new ArrayList<>();
    Outcome withoutSources = Outcome.NO_COPY;
    for (BrickLocation brick : remaining) {
      switch (input
          .status(brick.node())
          .map(status -> check(input, status, name, created.id(), brick))
          .orElse(Outcome.UNKNOWN)) {
        case UNKNOWN -> {
          return new SurvivingBricks(Outcome.UNKNOWN, List.of());
        }
        case MAJORITY, MINORITY -> {
          if (created.brickChanges().isTrusted(brick)) {
            sources.add(brick);
          }
        }
        case ARBITER_ONLY -> withoutSources = Outcome.ARBITER_ONLY;
        case NO_COPY -> {}
      }
    }
    return new SurvivingBricks(sources.isEmpty() ? withoutSources : Outcome.MINORITY, sources);
  }

  /** Returns the outcome if only this brick remained. */
  private static Outcome check(
      PlanningInput input, NodeStatus status, VolumeName name, VolumeId id, BrickLocation brick) {
    Optional<GlusterVolume> volume =
        status.volumes().ifKnown().map(all -> all.get(name)).filter(known -> known.id().equals(id));
    if (volume.isEmpty() || status.bricks().ifKnown().isEmpty()) {
      return Outcome.UNKNOWN;
    }
    Brick last = volume.get().bricks().getLast();
    if (volume.get().arbiters() > 0
        && last.path().equals(brick.path())
        && last.host().equals(input.ledger().peers().get(brick.node()))) {
      return Outcome.ARBITER_ONLY;
    }
    BrickRootContent root = status.bricks().ifKnown().orElseThrow().get(name);
    if (root != null
        && brick.id().equals(root.markers().get(brick.number()))
        && new BrickContent.Claimed(id).equals(root.bricks().get(brick.number()))) {
      return Outcome.MINORITY;
    }
    boolean isMounted =
        status
            .host()
            .flatMap(host -> host.missingDisk(brick.path()))
            .ifKnown()
            .filter(Optional::isEmpty)
            .isPresent();
    return isMounted ? Outcome.NO_COPY : Outcome.UNKNOWN;
  }
}
