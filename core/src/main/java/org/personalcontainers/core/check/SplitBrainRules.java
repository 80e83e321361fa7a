package org.personalcontainers.core.check;

import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.step.Step;

/** Checks that versions of files are overwritten only after they are saved. */
record SplitBrainRules(ValidationContext context, ViolationCollector violations) {
  void check(Step step, JobId id, BackgroundJob.OverwriteVersions job) {
    List<NodeName> copies = dataNodes(job.volume());
    if (!job.files().stream().allMatch(file -> copies.contains(file.keep()))) {
      violations.add(PlanInvariant.PRECONDITION_NOT_MET, step, "a chosen node has no full copy");
    }
    for (NodeName node : copies) {
      boolean saved =
          context
              .status(node)
              .flatMap(status -> status.job(new JobId(id.operation(), "save")))
              .filter(JobStatus.Succeeded.class::isInstance)
              .isPresent();
      if (!saved && job.files().stream().anyMatch(file -> !file.keep().equals(node))) {
        violations.add(
            PlanInvariant.BRICK_MAY_HOLD_DATA, step, node + " has not saved its versions");
      }
    }
  }

  /** The arbiter is the last brick. */
  private List<NodeName> dataNodes(VolumeName name) {
    if (!(context.ledger().volumes().get(name) instanceof VolumeRecord.Created created)) {
      return List.of();
    }
    int arbiters =
        context.statuses().stream()
            .flatMap(status -> status.volumes().ifKnown().stream())
            .flatMap(volumes -> Stream.ofNullable(volumes.get(name)))
            .mapToInt(GlusterVolume::arbiters)
            .max()
            .orElse(0);
    return created.bricks().stream()
        .limit(created.bricks().size() - arbiters)
        .map(BrickLocation::node)
        .toList();
  }
}
