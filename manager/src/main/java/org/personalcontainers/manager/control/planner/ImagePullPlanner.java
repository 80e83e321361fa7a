package org.personalcontainers.manager.control.planner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask.PullImages;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.StandbyStatus;
import org.personalcontainers.core.status.StandbyStatus.ImageState;
import org.personalcontainers.core.value.NodeName;

/**
 * Reports how far the nodes are with the images of an update. The {@code ImagePullController} asks
 * them to pull, and the {@code ImagePullHandler} ends the operation.
 */
public record ImagePullPlanner(PlanningInput input, Operation operation, PullImages task) {
  /** An image that a reachable node does not have yet. */
  public record Missing(ImageReference image, NodeName node, StandbyStatus.Image status) {}

  static void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof PullImages task) {
        String phase = new ImagePullPlanner(input, operation, task).phase();
        new OperationSteps(operation, input, builder).progress(phase, 0, 0);
      }
    }
  }

  private String phase() {
    List<Missing> missing = missing();
    if (missing.isEmpty()) {
      return "the nodes have the images";
    }
    ImageReference image = missing.getFirst().image();
    List<String> nodes =
        missing.stream()
            .filter(it -> it.image().equals(image))
            .map(it ->
                it.node()
                    + it.status()
                        .downloadedBytes()
                        .map(bytes -> " (" + ByteSizes.format(bytes) + ")")
                        .orElse(""))
            .toList();
    return "pulling " + image.withoutDigest() + " on " + String.join(", ", nodes);
  }

  /** Ignores what a node has reported before it heard of this operation. */
  public List<Missing> missing() {
    List<Missing> missing = new ArrayList<>();
    for (PullImages.Pull pull : task.pulls()) {
      for (NodeName node : pull.nodes()) {
        StandbyStatus.Image status =
            input
                .status(node)
                .flatMap(NodeStatus::standby)
                .map(standby -> standby.images().get(pull.image().value()))
                .filter(it ->
                    it.state() == ImageState.PRESENT
                        || it.operation().equals(Optional.of(operation.id().value())))
                .orElse(StandbyStatus.Image.of(ImageState.PULLING));
        if (input.status(node).isPresent() && status.state() != ImageState.PRESENT) {
          missing.add(new Missing(pull.image(), node, status));
        }
      }
    }
    return missing;
  }
}
