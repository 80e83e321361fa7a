package org.personalcontainers.gluster.plan;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Looks up all files of the source brick while new bricks are filled, and again after each reboot
 * of their nodes. A power cut can lose a copied file, or the mark that the copy is incomplete.
 * Gluster alone cannot restore a file that is older than the source brick, because it has not
 * recorded that file's path.
 *
 * <p>The first lookup needs no reboot, because a power cut can precede the operation. Healing must
 * not be paused, because a lookup creates files on the new bricks.
 */
record InterruptedCopyCheck(
    OperationSteps steps, VolumeName volume, BrickLocation source, List<BrickLocation> added) {
  InterruptedCopyCheck {
    added = List.copyOf(added);
  }

  /** Returns true if the lookup is done. Otherwise, starts it and reports its progress. */
  boolean isDone() {
    String phase = "checking the files for " + BrickLocation.describe(added);
    List<String> boots = new ArrayList<>();
    for (BrickLocation brick : Stream.concat(Stream.of(source), added.stream()).toList()) {
      Optional<String> bootId =
          steps.input().known(brick.node(), NodeStatus::machine).flatMap(MachineStatus::bootId);
      if (bootId.isEmpty()) {
        steps.progress(phase, 0, 0);
        steps.waitFor(new Reason.Unknown(brick.node() + " has not reported its boot ID"));
        return false;
      }
      boots.add(brick.number() + ":" + bootId.get());
    }
    String name = "lookup-" + volume + "-" + HexFormat.of().toHexDigits(boots.hashCode());
    BackgroundJob job = new BackgroundJob.LookUpFiles(volume, source.path());
    return steps.awaitJob(phase, source.node(), name, job).isPresent();
  }
}
