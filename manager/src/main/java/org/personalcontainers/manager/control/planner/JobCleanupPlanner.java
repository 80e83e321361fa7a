package org.personalcontainers.manager.control.planner;

import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.plan.ResourcePlanner;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;

/** Stops and removes the background jobs of operations that are no longer running. */
final class JobCleanupPlanner implements ResourcePlanner {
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
