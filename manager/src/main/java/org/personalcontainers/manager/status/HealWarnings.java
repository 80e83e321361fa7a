package org.personalcontainers.manager.status;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.StorageStep;

/**
 * Reports pending heals separately from other steps, because Gluster can take hours or never
 * finish.
 */
final class HealWarnings {
  private HealWarnings() {}

  /**
   * Returns the plan without heal steps, so that clients watching the cluster do not wait for them.
   */
  static Plan withoutHeals(Plan plan) {
    return new Plan(plan.steps().stream().filter(step -> !isHeal(step)).toList(), plan.waiting());
  }

  /** Omits the file count, which changes constantly and would wake every watcher. */
  static List<PlanResponse.Wait> of(Plan plan) {
    return healingVolumes(plan).map(HealWarnings::healingWarning).toList();
  }

  private static Stream<VolumeName> healingVolumes(Plan plan) {
    return plan.steps().stream()
        .filter(HealWarnings::isHeal)
        .map(heal -> ((StorageStep.HealVolume) heal).volume());
  }

  /**
   * Reports volumes whose heal count is unknown. A slow node may report it in one observation and
   * not in the next.
   */
  static List<PlanResponse.Wait> unknownHealCounts(PlanningInput input, Plan plan) {
    Set<VolumeName> healing = healingVolumes(plan).collect(Collectors.toSet());
    return input.spec().storage().volumes().keySet().stream()
        .filter(volume -> !healing.contains(volume))
        .filter(volume -> input.volume(volume).filter(HealWarnings::isHealCountUnknown).isPresent())
        .map(HealWarnings::unknownCountWarning)
        .toList();
  }

  static boolean isHeal(Step step) {
    return step instanceof StorageStep.HealVolume;
  }

  /** An offline brick also prevents counting, but the plan already reports that. */
  private static boolean isHealCountUnknown(GlusterVolume volume) {
    return volume.pendingHeals() instanceof Fact.Unknown<Integer>
        && volume.bricks().stream().allMatch(brick -> brick.state() == Brick.State.ONLINE);
  }

  private static PlanResponse.Wait healingWarning(VolumeName volume) {
    return warning(volume, "files are pending heal; for details, run: pcctl volume ls");
  }

  private static PlanResponse.Wait unknownCountWarning(VolumeName volume) {
    return warning(volume, "the heal status is unknown; for the reason, run: pcctl volume ls");
  }

  private static PlanResponse.Wait warning(VolumeName volume, String message) {
    String subject = "volume " + volume;
    return new PlanResponse.Wait(
        PlanResponse.Kind.RETRY,
        subject,
        Optional.empty(),
        subject + ": " + message,
        Optional.empty());
  }
}
