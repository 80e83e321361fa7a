package org.personalcontainers.gluster.plan;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;

/**
 * Looks up all files of the source brick if a node has rebooted during the copy to a new brick. A
 * power cut can lose a copied file, or the mark that the copy is incomplete. Gluster alone cannot
 * restore a file that is older than the source brick, because it has not recorded that file's path.
 *
 * @param startJob the job whose result is the boot ID of its node from before the copy
 */
record InterruptedCopyCheck(
    OperationSteps steps,
    VolumeName volume,
    BrickLocation source,
    List<BrickLocation> added,
    String startJob) {
  InterruptedCopyCheck {
    added = List.copyOf(added);
  }

  /** Returns true if no check is due. Otherwise, starts one and reports its progress. */
  boolean isDone() {
    List<NodeName> nodes =
        Stream.concat(Stream.of(source), added.stream()).map(BrickLocation::node).toList();
    if (nodes.stream().noneMatch(this::hasRebooted)) {
      return true;
    }
    List<String> boots = nodes.stream().flatMap(node -> bootId(node).stream()).toList();
    String name = startJob + "-lookup-" + HexFormat.of().toHexDigits(boots.hashCode());
    BackgroundJob job = new BackgroundJob.LookUpFiles(volume, source.path());
    return steps
        .awaitJob("checking the files after a reboot", source.node(), name, job)
        .isPresent();
  }

  private boolean hasRebooted(NodeName node) {
    Optional<JobStatus> start =
        steps.input().status(node).flatMap(status -> status.job(steps.operation().job(startJob)));
    return start.orElse(null) instanceof JobStatus.Succeeded(String before)
        && bootId(node).filter(now -> !now.equals(before)).isPresent();
  }

  private Optional<String> bootId(NodeName node) {
    return steps.input().known(node, NodeStatus::machine).flatMap(MachineStatus::bootId);
  }
}
