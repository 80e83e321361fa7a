package org.personalcontainers.manager.monitoring.health.workload;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/**
 * Reports failed deployments. If only the tasks of a deployment fail, {@link ServiceHealthCheck}
 * reports that instead, because it has their current error.
 */
public final class DeploymentHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (var entry : input.cluster().stacks().entrySet()) {
      var stack = entry.getKey();
      var desired = entry.getValue();
      if (desired instanceof DesiredStack.Running run) {
        check(stack, run, failedUpdates(input, stack, run), findings);
      }
    }
  }

  private static void check(
      StackName stack,
      DesiredStack.Running run,
      List<Problem> failedUpdates,
      FindingCollector findings) {
    HealthGate.Status status = run.gate().map(HealthGate::status).orElse(HealthGate.Status.PASSED);
    List<Problem> problems =
        run.gate()
            .filter(_ -> status == HealthGate.Status.FAILED)
            .map(HealthGate::problems)
            .filter(all -> all.stream().anyMatch(problem -> problem.cause() != Cause.TASKS_FAILED))
            .orElse(failedUpdates);
    EventSubject subject = EventSubject.Kind.STACK.named(stack);
    if (status != HealthGate.Status.PENDING && !problems.isEmpty()) {
      findings.warning(
          FindingCode.DEPLOYMENT_FAILED,
          subject,
          "The last deployment of stack %s failed: %s."
              .formatted(stack, Problem.describe(problems)),
          run.lastGoodRevision().isPresent() && run.rollback().isEmpty()
              ? "Fix the cause and deploy again. To restore the previous revision, run: pcctl stack rollback "
                  + stack
              : "Fix the cause and deploy again. To see the logs, run: pcctl stack logs " + stack);
    } else if (status == HealthGate.Status.PASSED && run.rollback().isPresent()) {
      HealthGate.Rollback rollback = run.rollback().get();
      findings.info(
          FindingCode.DEPLOYMENT_ROLLED_BACK,
          subject,
          "Stack %s was rolled back to revision %d, because revision %d failed: %s."
              .formatted(
                  stack, rollback.to(), rollback.from(), Problem.describe(rollback.problems())),
          "Fix the cause and deploy again. To keep revision %d, run: pcctl stack rollback %s"
              .formatted(rollback.to(), stack));
    }
  }

  /** Swarm can pause or roll back an update after the deployment has passed its health check. */
  private static List<Problem> failedUpdates(
      HealthInput input, StackName stack, DesiredStack.Running run) {
    return input.cluster().observedStack(stack).stream()
        .flatMap(status -> status.failedUpdates(run).entrySet().stream())
        .map(service ->
            new Problem(
                Cause.UPDATE_FAILED, Optional.of(service.getKey()), describe(service.getValue())))
        .toList();
  }

  private static String describe(ServiceStatus service) {
    return (service.rollout() == ServiceStatus.Rollout.PAUSED
            ? "swarm paused the update"
            : "swarm rolled back the update")
        + service.error().map(error -> ": " + error).orElse("");
  }
}
