package org.personalcontainers.agent.docker.stack;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.api.workload.JobList.Run;
import org.personalcontainers.core.api.workload.JobList.State;
import org.personalcontainers.core.api.workload.StackTasks;

/**
 * Starts a run by giving the service one replica and a label with the run's time, so that a
 * repeated request starts nothing.
 */
public record ScheduledJobRunner(DockerApiClient api) {
  private static final String RUN_LABEL = "org.personalcontainers.run";
  private static final String REPLACED = "the service was changed or stopped during the run";

  public Run advance(JobList.AgentRequest request) throws IOException {
    Run run = request.run();
    List<StackServiceJson> services =
        StackServiceJson.parseAll(
            api.list("/services", "name", List.of(request.stack() + "_" + request.service()))
                .orThrow());
    StackServiceJson service =
        services.stream()
            .filter(it ->
                it.stack().equals(request.stack())
                    && it.name().equals(request.service())
                    && it.isScheduled())
            .findFirst()
            .orElse(null);
    long id = run.time().toEpochMilli();
    if (service != null && service.containerSpec().path("Labels").path(RUN_LABEL).asLong() == id) {
      return inspect(service, run);
    }
    if (run.state() != State.PENDING) {
      return Run.of(run.time(), State.FAILED, REPLACED);
    }
    if (service == null) {
      return Run.of(run.time(), State.PENDING, "waiting until the service is deployed");
    }
    if (service.containerSpec().path("Labels").path(RUN_LABEL).asLong() > id) {
      return Run.of(
          run.time(),
          State.FAILED,
          "a later run has already started; check the clocks, and restart the service");
    }
    service.containerSpec().withObject("/Labels").put(RUN_LABEL, String.valueOf(id));
    service.json().withObject("/Spec/Mode/Replicated").put("Replicas", 1);
    new ServiceCredentials(request.credentials()).update(api, service).orThrow();
    return Run.of(run.time(), State.RUNNING, "");
  }

  private Run inspect(StackServiceJson service, Run run) throws IOException {
    Set<String> ids = new HashSet<>();
    api.forEach(
            DockerApiClient.filtered(TaskListReader.KIND, "service", List.of(service.id())),
            task -> {
              if (task.at("/Spec/ContainerSpec/Labels").path(RUN_LABEL).asLong()
                  == run.time().toEpochMilli()) {
                ids.add(task.path("ID").asText());
              }
            })
        .orThrow();
    StackTasks.Task task =
        new StackTaskReader(api)
            .read(service.stack()).tasks().stream()
                .filter(it -> ids.contains(it.id()))
                .findFirst()
                .orElse(null);
    if (task == null) {
      return run.task().isPresent()
              || service.json().at("/Spec/Mode/Replicated/Replicas").asInt() == 0
          ? Run.of(run.time(), State.FAILED, REPLACED)
          : Run.of(run.time(), State.RUNNING, "");
    }
    State state =
        switch (task.state()) {
          case COMPLETE -> State.SUCCEEDED;
          case SHUTDOWN, FAILED, REJECTED, REMOVE, ORPHANED, UNKNOWN -> State.FAILED;
          case RUNNING -> State.RUNNING;
          default ->
              task.desiredState() == StackTasks.TaskState.SHUTDOWN ? State.FAILED : State.RUNNING;
        };
    return new Run(
        run.time(),
        state,
        Optional.of(task.id()),
        task.node(),
        Optional.of(task.updatedAt()).filter(_ -> state != State.RUNNING),
        state == State.SUCCEEDED
            ? ""
            : task.error().orElse(state == State.FAILED ? "swarm stopped the task" : ""));
  }
}
