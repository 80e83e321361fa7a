package org.personalcontainers.manager.monitoring.health.storage;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.health.StorageHealth.BrickHealth;
import org.personalcontainers.core.health.StorageHealth.SplitBrain;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.monitoring.health.check.VolumeState;

/** Reports damage that Gluster does not heal by itself: split-brain and emptied bricks. */
public final class VolumeDataHealthCheck implements HealthCheck {
  /** Shorter than the time for which an agent withholds a listing that has just changed. */
  private static final Duration MAX_REPORT_SPREAD = Duration.ofSeconds(2);

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (VolumeState volume : VolumeState.all(input)) {
      checkEmptiedBricks(volume, findings);
      volume
          .brickHealth()
          .map(BrickHealth::splitBrain)
          .filter(splitBrain -> splitBrain.files() > 0)
          .max(Comparator.comparingInt(SplitBrain::files))
          .ifPresent(splitBrain -> addSplitBrain(volume, splitBrain, findings));
    }
  }

  private static void addSplitBrain(
      VolumeState volume, SplitBrain splitBrain, FindingCollector findings) {
    String paths =
        splitBrain.firstPaths().isEmpty()
            ? ""
            : ": " + VolumeState.describePaths(splitBrain.firstPaths(), splitBrain.files());
    findings.critical(
        FindingCode.VOLUME_SPLIT_BRAIN,
        volume.subject(),
        ("Volume \"%s\" has %s in split-brain%s. The bricks have conflicting copies, which Gluster"
                + " cannot heal and applications cannot open.")
            .formatted(volume.name(), VolumeState.files(splitBrain.files()), paths),
        "To compare the versions and choose one, run: pcctl volume resolve " + volume.name());
  }

  private static void checkEmptiedBricks(VolumeState volume, FindingCollector findings) {
    List<BrickLocation> emptied = new ArrayList<>();
    List<String> sentences = new ArrayList<>();
    for (BrickLocation brick : volume.bricks()) {
      Optional<String> loss = describeLoss(volume, brick);
      if (loss.isPresent()) {
        emptied.add(brick);
        sentences.add(
            "Brick %s:%s of volume \"%s\" has lost its contents: %s."
                .formatted(brick.node(), brick.path(), volume.name(), loss.get()));
      }
    }
    if (!emptied.isEmpty()) {
      findings.critical(
          FindingCode.BRICK_EMPTIED,
          volume.subject(),
          String.join(" ", sentences) + " Gluster does not restore them by itself.",
          remedy(volume, emptied),
          emptied.stream()
              .map(brick -> EventSubject.brick(brick.node(), brick.path()))
              .toArray(EventSubject[]::new));
    }
  }

  private static Optional<String> describeLoss(VolumeState volume, BrickLocation brick) {
    if (volume.health(brick).filter(BrickHealth::metadataMissing).isPresent()) {
      return Optional.of("its .glusterfs directory was deleted");
    }
    if (!canCompare(volume)) {
      boolean checked = volume.bricks().size() == 1 && volume.health(brick).isPresent();
      return Optional.of("this was detected earlier, and cannot be checked at the moment")
          .filter(_ -> !checked && isReportedEmptied(volume.input().open(), brick));
    }
    List<String> missing = missingEntries(volume, brick);
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "it lacks %s, which the other bricks have"
                .formatted(VolumeState.describePaths(missing, missing.size())));
  }

  /** A replacement has another path, so it does not inherit the finding. */
  public static boolean isReportedEmptied(List<Finding> findings, BrickLocation brick) {

    return findings.stream()
        .anyMatch(open ->
            open.code() == FindingCode.BRICK_EMPTIED
                && open.concerns(EventSubject.brick(brick.node(), brick.path())));
  }

  private static boolean canCompare(VolumeState volume) {
    long listings = volume.brickHealth().filter(brick -> brick.rootEntries().isPresent()).count();
    return listings >= Math.max(2, volume.bricks().size())
        && volume.backlog() == 0
        && hasSimultaneousReports(volume);
  }

  /** The last report of an agent that has stopped responding lacks the files created since. */
  private static boolean hasSimultaneousReports(VolumeState volume) {
    List<Instant> times =
        volume.bricks().stream()
            .flatMap(brick -> Stream.ofNullable(volume.input().nodes().get(brick.node())))
            .map(HealthInput.NodeReport::requested)
            .sorted()
            .toList();
    return times.getFirst().plus(MAX_REPORT_SPREAD).isAfter(times.getLast());
  }

  /**
   * Returns the top-level entries that only this brick lacks. Gluster restores a deleted directory
   * when a client looks it up, so only the others remain missing.
   */
  private static List<String> missingEntries(VolumeState volume, BrickLocation brick) {
    List<List<String>> listings = new ArrayList<>();
    for (BrickLocation location : volume.bricks()) {
      volume.health(location).flatMap(BrickHealth::rootEntries).ifPresent(listings::add);
    }
    List<String> own = listings.remove(volume.bricks().indexOf(brick));
    boolean complete = own.size() < StorageHealth.MAX_ROOT_ENTRIES;
    return listings.getFirst().stream()
        .filter(name -> !own.contains(name) && (complete || name.compareTo(own.getLast()) < 0))
        .filter(name -> listings.stream().allMatch(other -> other.contains(name)))
        .map(name -> "/" + name)
        .toList();
  }

  /** A brick is replaced only while the others form a majority. */
  private static String remedy(VolumeState volume, List<BrickLocation> emptied) {
    if (emptied.size() > 1 || volume.bricks().size() == 1) {
      return "Too few bricks are intact to replace one. Copy the remaining files out of the brick"
          + " directories, and restore them or a backup to a new volume.";
    }
    return "To rebuild it from the other bricks, approve its replacement, which appears in: pcctl cluster approvals";
  }
}
