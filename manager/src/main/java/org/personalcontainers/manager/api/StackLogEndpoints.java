package org.personalcontainers.manager.api;

import static org.personalcontainers.core.api.ApiParameters.LOG_AFTER;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.workload.stack.StackListBuilder;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** The stack logs endpoint. The agent on a swarm manager node reads the logs from Docker. */
record StackLogEndpoints(ApiContext context) {
  /** Each service needs a separate Docker request. */
  private static final int MAX_SERVICES = 40;

  List<ApiRoute> all() {
    return List.of(ApiRoute.of(WorkloadApi.GET_STACK_LOGS, this::logs));
  }

  private StackLogs logs(ApiRequest apiRequest) {

    StackListBuilder view = StackListBuilder.of(context, context.snapshot());
    StackList.Stack stack = stack(view, apiRequest);
    List<StackList.Service> services = services(stack, apiRequest);
    if (stack.state() == StackList.State.STOPPED) {
      String hint = "the stack is stopped; to start it, run: pcctl stack start " + stack.name();
      return new StackLogs(List.of(), "", List.of(hint));
    }
    List<ServiceName> created =
        services.stream()
            .filter(StackLogEndpoints::existsInSwarm)
            .map(StackList.Service::name)
            .limit(MAX_SERVICES)
            .toList();
    StackLogs logs =
        created.isEmpty()
            ? new StackLogs(List.of(), apiRequest.query(LOG_AFTER).orElse(""), List.of())
            : fetch(view.input(), stack, created, apiRequest);
    return apiRequest.query(LOG_AFTER).isPresent() ? logs : withEmptyLogNotices(logs, services);
  }

  private static StackList.Stack stack(StackListBuilder view, ApiRequest apiRequest) {
    StackName name = apiRequest.path(ApiParameters.STACK);
    List<StackList.Stack> all = view.all();
    return all.stream()
        .filter(stack -> stack.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            ApiException.notFound(
                "stack \""
                    + name
                    + "\" not found; available stacks: "
                    + NameListFormatter.format(all.stream().map(StackList.Stack::name).toList()),
                "to list stacks, run: pcctl stack ls"));
  }

  private static List<StackList.Service> services(StackList.Stack stack, ApiRequest apiRequest) {
    if (stack.state() == StackList.State.UNKNOWN) {
      throw ApiException.unavailable(
          "the state of the stack is unknown: " + stack.note(), "try again");
    }
    Optional<String> serviceName = apiRequest.query(ApiParameters.LOG_SERVICE);
    List<StackList.Service> requested =
        stack.services().stream()
            .filter(service -> serviceName.map(service.name().value()::equals).orElse(true))
            .toList();
    if (requested.isEmpty()) {
      throw ApiException.notFound(
          "stack \"%s\" has no service \"%s\"; available services: %s"
              .formatted(
                  stack.name(),
                  serviceName.orElse(""),
                  NameListFormatter.format(
                      stack.services().stream().map(StackList.Service::name).toList())),
          "to list its services, run: pcctl stack ps " + stack.name());
    }
    return requested;
  }

  /** A service that does not exist in the swarm has no image. */
  private static boolean existsInSwarm(StackList.Service service) {
    return !service.image().isEmpty();
  }

  private StackLogs fetch(
      PlanningInput input,
      StackList.Stack stack,
      List<ServiceName> services,
      ApiRequest apiRequest) {
    String names = services.stream().map(ServiceName::value).collect(Collectors.joining(","));
    var call =
        AgentEndpoints.GET_LOGS
            .with(ApiParameters.STACK, stack.name())
            .with(AgentEndpoints.SERVICES, names)
            .withOptional(ApiParameters.LOG_TAIL, apiRequest.query(ApiParameters.LOG_TAIL))
            .withOptional(ApiParameters.LOG_SINCE, apiRequest.query(ApiParameters.LOG_SINCE))
            .withOptional(LOG_AFTER, apiRequest.query(LOG_AFTER))
            .withOptional(ApiParameters.LOG_FAILED, apiRequest.query(ApiParameters.LOG_FAILED))
            .withOptional(ApiParameters.WAIT, apiRequest.query(ApiParameters.WAIT));
    return context.askSwarmManager(input, call, "read container logs");
  }

  /** Adds a notice with the reason for each service that has no log lines. */
  private static StackLogs withEmptyLogNotices(StackLogs logs, List<StackList.Service> services) {
    Set<ServiceName> withOutput =
        logs.lines().stream().map(StackLogs.Line::service).collect(Collectors.toSet());
    List<String> notices = new ArrayList<>(logs.notices());
    services.stream()
        .filter(service -> !withOutput.contains(service.name()))
        .map(StackLogEndpoints::emptyLogNotice)
        .forEach(notices::add);
    return new StackLogs(logs.lines(), logs.next(), notices);
  }

  private static String emptyLogNotice(StackList.Service service) {
    if (service.running() > 0) {
      return service.name() + ": no log output";
    }
    String reason = service.note().isEmpty() ? "" : ": " + service.note();
    return service.name()
        + (existsInSwarm(service) ? ": no log output and no running tasks" : ": never started")
        + reason;
  }
}
