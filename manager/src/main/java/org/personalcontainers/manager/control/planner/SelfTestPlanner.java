package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.ClusterTask.SelfTest;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Starts the job of a self-test's current check. The {@code SelfTestHandler} records its result.
 */
final class SelfTestPlanner implements ResourcePlanner {
  /** Raft syncs its log here. */
  private static final HostPath STATE = new HostPath("/var/lib/personal-containers");

  @Override
  public void plan(PlanningInput input, PlanBuilder builder) {
    for (Operation operation : input.ledger().operations().running()) {
      if (operation.task() instanceof SelfTest task) {
        OperationSteps steps = new OperationSteps(operation, input, builder);
        NodeName node = task.current().node();
        steps.progress(task.current().name() + " on " + node, task.index(), task.checks().size());
        job(steps, task, node).ifPresent(job -> steps.job(node, task.jobName(), job));
      }
    }
  }

  /** {@link BlockPlacement} moves the volume to the node. */
  private static Optional<BackgroundJob> job(OperationSteps steps, SelfTest task, NodeName node) {
    PlanningInput input = steps.input();
    return switch (task.current().type()) {
      case MACHINE -> Optional.of(new BackgroundJob.DescribeMachine());
      case DISK -> Optional.of(new BackgroundJob.MeasureSync(directories(input, node)));
      case VOLUME ->
          new NamedVolumePlanner(input, steps, new BlockPlacement(input))
              .device(task.name(), node)
              .map(_ -> new BackgroundJob.TestVolume(task.name(), task.files()));
      case NETWORK, CLEANUP -> Optional.empty();
    };
  }

  /** Only Gluster may write into a brick, so this returns the directories that contain them. */
  private static List<HostPath> directories(PlanningInput input, NodeName node) {
    Stream<HostPath> roots =
        input.ledger().volumes().values().stream()
            .flatMap(it ->
                it instanceof VolumeRecord.Created volume
                    ? volume.bricks().stream()
                    : Stream.empty())
            .filter(brick -> brick.node().equals(node) && brick.adoptedPath().isEmpty())
            .map(BrickLocation::root);
    return Stream.concat(Stream.of(STATE), roots).toList();
  }
}
