package org.personalcontainers.manager.workload.exec;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ExecEvent;
import org.personalcontainers.core.api.ExecRequest;
import org.personalcontainers.core.api.StackTasks;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;

/** Selects the task that runs a command. */
record ExecTaskSelector(StackName stack, Collection<ServiceName> services, StackTasks tasks) {
  ExecEvent.Selected select(ExecRequest request) {
    ServiceName service = service(request.service());
    List<ExecEvent.Selected> running =
        tasks.tasks().stream()
            .filter(task -> task.service().equals(service) && task.isRunning())
            .filter(task -> task.node().isPresent() && task.containerId().isPresent())
            .map(
                task ->
                    new ExecEvent.Selected(
                        service, task.slot(), task.node().get(), task.containerId().get()))
            .toList();
    if (running.isEmpty()) {
      throw ApiException.conflict(
          "service \"%s\" of stack \"%s\" has no running task".formatted(service, stack),
          "to see why, run: pcctl stack ps " + stack);
    }
    return running.stream()
        .filter(task -> request.replica().isEmpty() || task.replica().equals(request.replica()))
        .filter(task -> request.node().map(task.node()::equals).orElse(true))
        .findFirst()
        .orElseThrow(() -> noMatch(service, request, running));
  }

  private ServiceName service(Optional<ServiceName> requested) {
    return requested
        .or(() -> services.stream().findFirst().filter(_ -> services.size() == 1))
        .filter(services::contains)
        .orElseThrow(
            () ->
                ApiException.notFound(
                    "stack \"%s\" has %s; available services: %s"
                        .formatted(
                            stack,
                            requested
                                .map(name -> "no service \"" + name + "\"")
                                .orElse("several services"),
                            NameListFormatter.format(List.copyOf(services))),
                    "to select one, run: pcctl stack exec " + stack + " SERVICE COMMAND"));
  }

  private static ApiException noMatch(
      ServiceName service, ExecRequest request, List<ExecEvent.Selected> running) {
    return ApiException.notFound(
        "service \"%s\" has no running %s%s"
            .formatted(
                service,
                request.replica().map(slot -> "replica " + slot).orElse("task"),
                request.node().map(node -> " on node " + node).orElse("")),
        running.stream()
            .map(ExecEvent.Selected::describe)
            .collect(Collectors.joining(", ", "select one of its running tasks: ", "")));
  }
}
