package org.personalcontainers.manager.control.planner;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.gluster.plan.GlusterPlanner;
import org.personalcontainers.gluster.plan.LocalVolumePlanner;
import org.personalcontainers.gluster.plan.StorageTlsPlanner;
import org.personalcontainers.gluster.plan.VolumeDeletionPlanner;

/**
 * Compares the spec with the observed state and returns the steps that can run now, and the reason
 * why everything else waits. The planner is stateless: after a crash or a leader change, the next
 * pass plans again.
 */
public final class Planner {
  private final List<ResourcePlanner> planners =
      List.of(
          // Runs before HostPlanner starts glusterd, so that glusterd needs no restart for TLS.
          new StorageTlsPlanner(),
          new HostPlanner(),
          new JobCleanupPlanner(),
          new DockerGidPlanner(),
          new SwarmMembershipPlanner(),
          BlockVolumePlanner::plan,
          new SwarmNodePlanner(),
          new OverlayNetworkPlanner(),
          new MacvlanPlanner(),
          new MacvlanRoutePlanner(),
          new HostAccessPlanner(),
          new IngressCertificatePlanner(),
          new StackPlanner(),
          NamedVolumePlanner::plan,
          BackupPlanner::plan,
          MaintenancePlanner::plan,
          ImagePullPlanner::plan,
          new SelfTestPlanner(),
          new VolumeDeletionPlanner(),
          new GlusterPlanner(),
          new LocalVolumePlanner(),
          new RecoveryPlanner());

  /** Returns the node that deploys stacks and creates their directories, if the swarm is known. */
  public static Optional<NodeName> deployingNode(PlanningInput input) {
    return input.swarm().map(view -> StackPrerequisites.of(view, input).view().via());
  }

  public Plan plan(PlanningInput input) {
    PlanBuilder builder = new PlanBuilder(input);
    // The other planners would start again what a shutdown stops.
    input
        .ledger()
        .operations()
        .shutdown()
        .ifPresentOrElse(
            shutdown -> new ShutdownPlanner(input, shutdown).plan(builder),
            () -> planners.forEach(planner -> planner.plan(input, builder)));
    return builder.build();
  }

  /** Stops and removes the background jobs of operations that are no longer running. */
  private static final class JobCleanupPlanner implements ResourcePlanner {
    @Override
    public void plan(PlanningInput input, PlanBuilder builder) {
      for (NodeStatus status : input.statuses().values()) {
        for (JobReport job : status.jobs()) {
          if (!input.ledger().operations().isRunning(job.id().operation())) {
            builder.add(
                PlanSubject.Kind.OPERATION.named(job.id().operation()),
                new HostStep.RemoveJob(status.node(), job.id()));
          }
        }
      }
    }
  }
}
