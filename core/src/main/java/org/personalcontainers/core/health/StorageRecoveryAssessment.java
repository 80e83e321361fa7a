package org.personalcontainers.core.health;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.SurvivingBricks;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * What the recovery from lost nodes does with one Gluster volume.
 *
 * @param sources the bricks that the volume is reduced to; empty if its bricks are not changed
 * @param action what happens to the volume
 * @param warnings why files may be missing or outdated afterwards
 */
public record StorageRecoveryAssessment(
    VolumeName volume,
    SurvivingBricks.Outcome outcome,
    List<BrickLocation> sources,
    String action,
    List<String> warnings) {
  private static final Set<FindingCode> STALE_CODES =
      Set.of(
          FindingCode.VOLUME_DEGRADED,
          FindingCode.VOLUME_UNAVAILABLE,
          FindingCode.VOLUME_SPLIT_BRAIN,
          FindingCode.HEAL_STALLED,
          FindingCode.BRICK_EMPTIED);

  private static final String UNCHANGED =
      "it stays unavailable, and nothing is deleted; to get the files back, admit a lost node again"
          + " with its disks, or restore a backup to a new volume";

  public StorageRecoveryAssessment {
    sources = List.copyOf(sources);
    warnings = List.copyOf(warnings);
  }

  /**
   * Assesses each Gluster volume in the spec that has a brick on a lost node.
   *
   * @param input the last stored state, with the observations of the surviving nodes
   * @param stored the findings that were open in the last stored state, not the current ones
   * @param health the current brick health of the surviving nodes that reported it
   */
  public static List<StorageRecoveryAssessment> of(
      PlanningInput input,
      Set<NodeName> lost,
      List<Finding> stored,
      Map<NodeName, StorageHealth> health) {
    List<StorageRecoveryAssessment> all = new ArrayList<>();
    for (var entry : input.ledger().volumes().entrySet()) {
      var name = entry.getKey();
      var record = entry.getValue();
      if (record instanceof VolumeRecord.Created created
          && input.spec().storage().volumes().containsKey(name)
          && created.bricks().stream().anyMatch(brick -> lost.contains(brick.node()))) {
        SurvivingBricks bricks = SurvivingBricks.of(input, lost, name);
        var kept = created.bricks().stream().filter(it -> !lost.contains(it.node())).toList();
        List<String> warnings = new ArrayList<>(warnings(name, bricks, kept, stored, health));
        firewallWarning(input).forEach(warnings::add);
        all.add(
            new StorageRecoveryAssessment(
                name, bricks.outcome(), bricks.sources(), action(bricks), List.copyOf(warnings)));
      }
    }
    return all;
  }

  /** Gluster lets former pool members connect to a brick regardless of auth.allow. */
  private static Stream<String> firewallWarning(PlanningInput input) {
    return input.spec().firewall() == FirewallMode.OFF
        ? Stream.of(
            "the firewall is off, so a lost node that returns could overwrite files; keep the lost nodes off until you have set firewall: on")
        : Stream.empty();
  }

  private static String action(SurvivingBricks bricks) {
    return switch (bricks.outcome()) {
      case MAJORITY -> "it keeps working with its remaining bricks";
      case MINORITY ->
          "it continues with the copy in "
              + bricks.sources().stream()
                  .map(brick -> brick.path() + " on " + brick.node())
                  .collect(Collectors.joining(" and "));
      case ARBITER_ONLY, NO_COPY -> UNCHANGED;
      case UNKNOWN ->
          "the recovery waits until its remaining brick can be checked, and then continues with that copy; to finish without the volume, remove it from cluster.yml";
    };
  }

  private static List<String> warnings(
      VolumeName name,
      SurvivingBricks bricks,
      List<BrickLocation> remaining,
      List<Finding> stored,
      Map<NodeName, StorageHealth> health) {
    return switch (bricks.outcome()) {
      case MAJORITY -> List.of();
      case MINORITY ->
          bricks.sources().stream()
              .flatMap(brick -> staleness(name, brick, stored, health).stream())
              .toList();
      case ARBITER_ONLY ->
          List.of("only the arbiter remains, which does not store the content of files");
      case NO_COPY -> List.of("no remaining node has a copy of the files");
      case UNKNOWN ->
          Stream.concat(
                  Stream.of(
                      "the remaining brick cannot be checked, so it may be incomplete or an arbiter; check glusterd and the disk"),
                  remaining.stream()
                      .flatMap(brick -> staleness(name, brick, stored, health).stream()))
              .toList();
    };
  }

  /**
   * Only the other bricks record which writes a brick has missed, so it is never proven current.
   */
  private static List<String> staleness(
      VolumeName name,
      BrickLocation brick,
      List<Finding> stored,
      Map<NodeName, StorageHealth> health) {
    String copy = "the copy on " + brick.node();
    List<String> warnings = new ArrayList<>();
    stored.stream()
        .filter(finding -> suggestsStaleCopy(finding, name, brick.node()))
        .forEach(finding ->
            warnings.add(
                "%s may be stale, because %s was open before the failure (since %s): %s"
                    .formatted(
                        copy,
                        finding.code(),
                        finding.since().truncatedTo(ChronoUnit.SECONDS),
                        finding.message())));
    if (warnings.isEmpty()) {
      warnings.add(
          ("%s may be stale: if %s was off or disconnected earlier, it can lack the writes"
                  + " of that time; this cannot be detected, so check that %s was running until the failure")
              .formatted(copy, brick.node(), brick.node()));
    }
    Stream.ofNullable(health.get(brick.node()))
        .flatMap(storage -> storage.bricks().stream())
        .filter(known -> known.volume().equals(name) && known.path().equals(brick.path()))
        .forEach(known -> {
          if (known.metadataMissing()) {
            warnings.add(copy + " is damaged: its .glusterfs directory was deleted");
          }
          if (known.backlog().files() > 0) {
            warnings.add(
                "%s has %d files that were not healed to the lost bricks; this copy's versions are kept"
                    .formatted(copy, known.backlog().files()));
          }
        });
    return warnings;
  }

  private static boolean suggestsStaleCopy(Finding finding, VolumeName volume, NodeName node) {
    return finding.code() == FindingCode.NODE_UNREACHABLE
        ? finding.subject().equals(EventSubject.node(node))
        : STALE_CODES.contains(finding.code())
            && finding.subject().equals(EventSubject.Kind.VOLUME.named(volume));
  }
}
