package org.personalcontainers.manager.monitoring.health.workload;

import java.time.Duration;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.schedule.JobController;

/** Reports scheduled jobs whose last run has not succeeded. */
public final class JobHealthCheck implements HealthCheck {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (JobList.Job job :
        input.cluster().stacks().keySet().stream()
            .flatMap(stack -> JobController.document(stack).read(input.documents()).jobs().stream())
            .toList()) {
      job.runs().stream()
          .filter(run ->
              !run.isActive()
                  || (run.node().isEmpty() && run.time().plus(START_TIMEOUT).isBefore(input.now())))
          .findFirst()
          .filter(run ->
              run.state() != JobList.State.SUCCEEDED
                  && input.cluster().stacks().get(job.stack()) instanceof DesiredStack.Running)
          .ifPresent(run ->
              findings.warning(
                  FindingCode.JOB_FAILED,
                  EventSubject.Kind.SERVICE.named(job.stack() + "_" + job.service()),
                  "The last run of job %s in stack %s has not succeeded: %s."
                      .formatted(job.service(), job.stack(), run.message()),
                  "Read the job's logs and fix the cause. To repeat the job now, run: pcctl stack run %s %s"
                      .formatted(job.stack(), job.service()),
                  EventSubject.Kind.STACK.named(job.stack())));
    }
  }
}
