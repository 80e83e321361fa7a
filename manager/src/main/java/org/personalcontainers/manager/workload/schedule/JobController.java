package org.personalcontainers.manager.workload.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.api.workload.JobList.Job;
import org.personalcontainers.core.api.workload.JobList.Run;
import org.personalcontainers.core.api.workload.JobList.State;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.JobSchedule;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.TypedDocument;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Runs scheduled jobs on the leader. A run is stored before it starts, so that the next leader
 * neither repeats nor loses it.
 */
public final class JobController {
  public static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final String KIND = "jobs";
  private static final JobList NONE = new JobList(List.of());

  private final ApiContext context;

  // Used only by the periodic pass, which must not parse every stack each time.
  private Map<StackName, DesiredStack> parsed = Map.of();
  private List<Job> declared = List.of();

  public JobController(ApiContext context) {
    this.context = context;
  }

  /** Each stack has its own document, so that it cannot fill that of another. */
  public static TypedDocument<JobList> document(StackName stack) {
    return new TypedDocument<>(DocumentName.of(KIND, stack), JobList.class, NONE);
  }

  public JobList list(StackName stack) {
    if (!context.state().stacks().containsKey(stack)) {
      throw ApiException.notFound(
          "stack \"" + stack + "\" not found", "to list stacks, run: pcctl stack ls");
    }
    return document(stack).read(context.cluster().documents());
  }

  public Run start(RequestContext request, StackName stack, ServiceName service) {
    context.lastPass();
    Job job =
        list(stack).jobs().stream()
            .filter(it -> it.service().equals(service))
            .findFirst()
            .orElseThrow(() ->
                ApiException.notFound(
                    "stack %s has no scheduled job %s".formatted(stack, service),
                    "to list its jobs, run: pcctl stack jobs " + stack));
    if (!isRunning(stack)) {
      throw ApiException.conflict("stack " + stack + " is stopped", "start it first");
    }
    if (job.active().isPresent()) {
      throw ApiException.conflict(
          "job " + service + " is already running", "wait until it has ended");
    }
    Run run = Run.of(context.clock().instant().truncatedTo(ChronoUnit.MILLIS), State.PENDING, "");
    if (!request.isSet(ApiParameters.DRY_RUN)) {
      replace(job, job.with(run));
      context.recordEvent(
          request,
          EventType.JOB_REQUESTED,
          EventSubject.Kind.STACK.named(stack),
          "started job " + service);
    }
    return run;
  }

  private boolean isRunning(StackName stack) {
    return context.state().stacks().get(stack) instanceof DesiredStack.Running;
  }

  public void runPass() {
    if (context.cluster().lastPass().isEmpty()) {
      return;
    }
    Set<StackName> stacks = new TreeSet<>(declared().stream().map(Job::stack).toList());
    context.cluster().documents().keySet().stream()
        .map(DocumentName::value)
        .filter(it -> it.startsWith(KIND + "/"))
        .forEach(it -> stacks.add(new StackName(it.substring(KIND.length() + 1))));
    List<ApiException> failures = new ArrayList<>();
    for (StackName stack : stacks) {
      try {
        runPass(stack);
      } catch (ApiException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private void runPass(StackName stack) {
    var documents = context.cluster().documents();
    TypedDocument<JobList> document = document(stack);
    List<Job> stored = document.read(documents).jobs();
    List<Job> jobs = new ArrayList<>();
    for (Job job : declared.stream().filter(it -> it.stack().equals(stack)).toList()) {
      Job old =
          stored.stream().filter(it -> it.service().equals(job.service())).findFirst().orElse(job);
      jobs.add(
          new Job(
              job.stack(),
              job.service(),
              job.schedule(),
              old.nextAt().filter(_ -> old.schedule().equals(job.schedule())),
              old.runs()));
    }
    stored.stream()
        .filter(job -> parsed.get(job.stack()) instanceof DesiredStack.Stopped)
        .forEach(jobs::add);
    if (jobs.isEmpty()) {
      context.write(
          new DocumentWrite.Delete(
              document.name(), DocumentWrite.revisionIn(documents, document.name())));
      return;
    }
    document.write(documents, new JobList(jobs)).ifPresent(context::write);
    for (Job job : jobs) {
      Job observed = advance(job);
      Job scheduled =
          replace(
              observed,
              isRunning(job.stack()) && !context.state().spec().isPaused()
                  ? schedule(observed, context.clock().instant())
                  : observed.withNext(Optional.empty()));
      if (observed.active().isEmpty()) {
        advance(scheduled);
      }
    }
  }

  private List<Job> declared() {
    SortedMap<StackName, DesiredStack> stacks = context.state().stacks();
    if (!stacks.equals(parsed)) {
      List<Job> jobs = new ArrayList<>();
      var running = StackRepository.of(context).running(stacks);
      running.forEach((stack, revision) -> {
        if (revision.stack().compose().contains(JobSchedule.LABEL)) {
          revision
              .renderedServices()
              .file()
              .services()
              .forEach((name, service) ->
                  JobSchedule.of(service)
                      .ifPresent(schedule ->
                          jobs.add(new Job(stack, name, schedule, Optional.empty(), List.of()))));
        }
      });
      declared = jobs;
      parsed = stacks;
    }
    return declared;
  }

  /** After an outage, only the last time that was due runs. */
  static Job schedule(Job job, Instant now) {
    Job next = job.withNext(job.schedule().next(now));
    Optional<Instant> handled =
        job.nextAt().flatMap(time -> job.schedule().previous(time.minusMillis(1)));
    if (handled.isEmpty()) {
      return next;
    }
    Schedule.Check check = job.schedule().check(handled.get(), now);
    if (check.handled().equals(handled.get())) {
      return job;
    }
    // After the clock was set back, a time can be due that has run already.
    Instant last =
        check
            .due()
            .filter(time -> job.runs().stream().noneMatch(run -> run.time().equals(time)))
            .orElse(null);
    if (last == null) {
      return next;
    }
    if (check.missed().isPresent()) {
      next =
          next.with(
              Run.of(
                  check.missed().get(),
                  State.MISSED,
                  "the cluster could start no run before that of " + last));
    }
    return next.with(
        job.active().isEmpty()
            ? Run.of(last, State.PENDING, "")
            : Run.of(
                last, State.SKIPPED, "the run of " + job.active().get().time() + " had not ended"));
  }

  private Job advance(Job job) {
    Run run = job.active().orElse(null);
    if (run == null) {
      return job;
    }
    if (!isRunning(job.stack())) {
      return replace(job, job.with(Run.of(run.time(), State.FAILED, "the stack was stopped")));
    }
    var request =
        new JobList.AgentRequest(
            job.stack(),
            job.service(),
            run,
            RegistryLoginRecord.credentials(context.cluster().documents()));
    Run next;
    try {
      next =
          context.askSwarmManager(
              context.lastPass().input(),
              AgentEndpoints.ADVANCE_JOB.call(request),
              "run job " + job.service());
    } catch (ApiException e) {
      next =
          new Run(
              run.time(),
              run.state(),
              run.task(),
              run.node(),
              run.endedAt(),
              run.message().isEmpty() ? e.error().message() : run.message());
    }
    return replace(job, job.with(next));
  }

  private Job replace(Job before, Job after) {
    if (before.equals(after)) {
      return after;
    }
    var documents = context.cluster().documents();
    List<Job> all = new ArrayList<>(document(before.stack()).read(documents).jobs());
    if (!Collections.replaceAll(all, before, after)) {
      throw ApiException.conflict(
          "job " + before.service() + " was changed concurrently", "try again");
    }
    document(before.stack()).write(documents, new JobList(all)).ifPresent(context::write);
    after.runs().stream()
        .filter(run ->
            !run.isActive() && run.state() != State.SUCCEEDED && !before.runs().contains(run))
        .forEach(run ->
            context
                .eventLog()
                .record(
                    EventType.JOB_RUN_FAILED,
                    EventSubject.Kind.STACK.named(after.stack()),
                    "job %s, run of %s: %s".formatted(after.service(), run.time(), run.message())));
    return after;
  }
}
