package org.personalcontainers.manager.workload.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.CronSchedule;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;

class JobControllerTest {
  private static final Instant DUE = Instant.parse("2026-07-01T01:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private final JobList.Job job =
      JobController.schedule(
          new JobList.Job(
              new StackName("blog"),
              new ServiceName("cleanup"),
              new Schedule(new CronSchedule("0 3 * * *"), new TimeZoneName("Europe/Berlin")),
              Optional.empty(),
              List.of()),
          DUE.minusSeconds(5));

  private static List<JobList.State> states(JobList.Job job) {
    return job.runs().stream().map(JobList.Run::state).toList();
  }

  @Test
  void startsOncePerTimeAlsoIfClockGoesBack() {
    assertEquals(List.of(), job.runs());
    JobList.Job started = JobController.schedule(job, DUE.plusSeconds(20));
    assertEquals(DUE, started.active().orElseThrow().time());
    assertEquals(
        started, JobController.schedule(JobController.schedule(started, DUE.minusSeconds(1)), DUE));
  }

  @Test
  void keepsActiveRunWhileItSkipsManyOthers() {
    JobList.Job current = job;
    for (int day = 0; day < 30; day++) {
      current = JobController.schedule(current, DUE.plus(DAY.multipliedBy(day)));
    }
    assertEquals(DUE, current.active().orElseThrow().time());
    assertEquals(10, Collections.frequency(states(current), JobList.State.SKIPPED));
  }

  @Test
  void continuesAfterClockWasOneMonthAhead() {
    JobList.Job ahead = JobController.schedule(job, DUE.plus(DAY.multipliedBy(30)));

    assertEquals(Optional.of(DUE), JobController.schedule(ahead, DUE.minusSeconds(5)).nextAt());
  }

  @Test
  void reportsMissedRunsAndStartsOnlyTheLast() {
    assertEquals(
        List.of(JobList.State.PENDING, JobList.State.MISSED),
        states(JobController.schedule(job, DUE.plus(DAY.multipliedBy(3)))));
  }
}
