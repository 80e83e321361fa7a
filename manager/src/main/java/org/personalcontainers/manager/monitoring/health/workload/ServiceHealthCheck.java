package org.personalcontainers.manager.monitoring.health.workload;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.plan.StartOrder;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;
import org.personalcontainers.core.status.TaskError.Cause;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.stack.VolumePins;

/** Reports services whose tasks are missing, keep exiting or fail their health check. */
public final class ServiceHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (findings.has(FindingCode.QUORUM_LOST)) {
      return;
    }
    Optional<SortedMap<StackName, StackStatus>> stacks = input.cluster().observedStacks();
    if (stacks.isEmpty()) {
      keepOpenFindings(input, findings);
      return;
    }
    stacks.get().forEach((stack, status) -> check(stack, status, input, findings));
  }

  /** A missing observation does not show that a service has recovered. */
  private static void keepOpenFindings(HealthInput input, FindingCollector findings) {
    input.open().stream()
        .filter(open -> open.subject().kind() == EventSubject.Kind.SERVICE)
        .forEach(open ->
            findings.add(
                open.code(),
                open.severity(),
                open.subject(),
                open.message(),
                open.remedy(),
                open.affected().toArray(EventSubject[]::new)));
  }

  private static void check(
      StackName stack, StackStatus status, HealthInput input, FindingCollector findings) {
    Optional<DesiredStack> desired = Optional.ofNullable(input.cluster().stacks().get(stack));
    boolean isStopping =
        status.isManaged()
            && desired.filter(found -> !(found instanceof DesiredStack.Running)).isPresent();
    boolean hasFailedDeployment =
        findings.all().stream()
            .anyMatch(finding ->
                finding.code() == FindingCode.DEPLOYMENT_FAILED
                    && finding.severity() != Severity.INFO
                    && finding.subject().equals(EventSubject.Kind.STACK.named(stack)));
    if (isStopping || hasFailedDeployment) {
      return;
    }
    boolean isDeploying =
        desired
            .flatMap(
                found -> found instanceof DesiredStack.Running run ? run.gate() : Optional.empty())
            .filter(gate -> gate.status() == HealthGate.Status.PENDING)
            .isPresent();
    if (desired.orElse(null) instanceof DesiredStack.Running run) {
      reportDeferred(stack, new StartOrder(run, status.services()), findings);
    }
    for (var entry : status.services().entrySet()) {
      var name = entry.getKey();
      var service = entry.getValue();
      if (service.error().isEmpty()
          && desired.orElse(null) instanceof DesiredStack.Running run
          && !new StartOrder(run, status.services()).unavailableDatabasesOf(name).isEmpty()) {
        // The finding of the database lists it.
        continue;
      }
      String logs =
          status.isManaged()
              ? "pcctl stack logs " + stack + " " + name
              : "docker service logs " + stack + "_" + name;
      String tasks =
          status.isManaged() ? "pcctl stack ps " + stack : "docker stack ps --no-trunc " + stack;
      new ServiceEvaluation(input, findings, stack, stack + "_" + name, service, logs, tasks)
          .run(isDeploying);
    }
  }

  /** A job that never ends looks like a healthy service, so the service that waits is reported. */
  private static void reportDeferred(StackName stack, StartOrder order, FindingCollector findings) {
    for (ServiceName service : order.deferred()) {
      List<ServiceName> awaited = order.awaitedBy(service);
      if (awaited.stream()
          .map(order.observed()::get)
          .allMatch(status -> status != null && status.isHealthy())) {
        findings.warning(
            FindingCode.SERVICE_NOT_STARTING,
            EventSubject.Kind.SERVICE.named(stack + "_" + service),
            "Service %s_%s is not deployed yet, because it waits for %s."
                .formatted(stack, service, NameListFormatter.format(awaited)),
            "To see why, run: pcctl stack logs %s %s".formatted(stack, awaited.getFirst()),
            EventSubject.Kind.STACK.named(stack));
      }
    }
  }

  private record ServiceEvaluation(
      HealthInput input,
      FindingCollector findings,
      StackName stack,
      String name,
      ServiceStatus service,
      String logsCommand,
      String tasksCommand) {
    /** The health gate decides whether the errors of a deployment in progress matter. */
    void run(boolean isDeploying) {
      boolean lacksTasks = service.running() < service.desired();
      if ((!lacksTasks && !service.isCrashLooping()) || isExplained()) {
        return;
      }
      if (isDeploying || (service.error().isEmpty() && !isOpen(FindingCode.SERVICE_DEGRADED))) {
        if (lacksTasks) {
          add(
              FindingCode.SERVICE_NOT_STARTING,
              "does not finish starting",
              "A task may be pulling its image or waiting for its health check. To see its state, run: "
                  + tasksCommand);
        }
      } else if (service.hasError(Cause.UNHEALTHY)) {
        add(
            FindingCode.SERVICE_UNHEALTHY,
            "is unhealthy, so Docker stops its containers",
            "Fix the service or its health check. To see its logs, run: " + logsCommand);
      } else if (!service.isCrashLooping()) {
        add(
            FindingCode.SERVICE_DEGRADED,
            "has %d of %d tasks running".formatted(service.running(), service.desired()),
            pinnedNode()
                .filter(this::isInactive)
                .map(node -> "To start it, run: pcctl node activate " + node)
                .orElse("To see why its tasks do not run, run: " + tasksCommand));
      } else if (lacksTasks || isOpen(FindingCode.SERVICE_CRASH_LOOP)) {
        // A service that crashed while it waited for its database, and runs now, is not reported.
        add(
            FindingCode.SERVICE_CRASH_LOOP,
            "keeps exiting and restarting",
            "To see its logs, run: " + logsCommand);
      }
    }

    /**
     * Adds the service to the finding of the volume, database or node that it is waiting for, if
     * any.
     */
    private boolean isExplained() {
      if (findings.explainsOutageOf(subject())) {
        return true;
      }
      for (Finding volume : findings.all()) {
        if (volume.code() == FindingCode.VOLUME_UNAVAILABLE
            && service.hasError(Cause.MOUNT_FAILED)) {
          addToFindingOf(volume.subject(), "Service %s cannot start.".formatted(name));
          return true;
        }
      }
      var nodes = input.cluster().spec().nodes();
      List<NodeName> down = nodes.keySet().stream().filter(findings::explainsOutageOf).toList();
      if (down.isEmpty()
          || input.open().stream().anyMatch(open -> open.subject().equals(subject()))) {
        return false;
      }
      if (!service.hasError(Cause.NODE_UNAVAILABLE)) {
        return service.error().flatMap(TaskError::node).filter(down::contains).isPresent();
      }
      NodeName node = pinnedNode().orElse(down.getFirst());
      if (down.contains(node)) {
        addToFindingOf(
            EventSubject.node(node),
            service.running() == 0
                ? "Service %s is down because no other node can run it%s."
                    .formatted(name, localData(node))
                : "Service %s lacks tasks that no other node can run.".formatted(name));
      }
      return down.contains(node);
    }

    private void addToFindingOf(EventSubject cause, String sentence) {
      findings.appendToMessage(cause, sentence, subject(), EventSubject.Kind.STACK.named(stack));
    }

    /** Returns the only node that can run the service, if that node is unavailable. */
    private Optional<NodeName> pinnedNode() {
      return service
          .error()
          .filter(_ -> service.hasError(Cause.NODE_UNAVAILABLE))
          .flatMap(TaskError::node);
    }

    private boolean isInactive(NodeName node) {
      return input
          .cluster()
          .member(node)
          .filter(member -> member.availability() != Availability.ACTIVE)
          .isPresent();
    }

    /** Names the data for which the cluster pinned the service. The user wrote no constraint. */
    private String localData(NodeName node) {
      List<String> data =
          Stream.concat(
                  new VolumePins(input.documents())
                      .all().stream()
                          .filter(pin -> pin.stack().equals(stack) && pin.node().equals(node))
                          .map(pin -> "volume " + pin.volume()),
                  service.pinnedTo().stream().flatMap(List::stream).map(HostPath::value))
              .toList();
      return data.isEmpty()
          ? ""
          : ": its stack's data (%s) is only on %s".formatted(String.join(", ", data), node);
    }

    private EventSubject subject() {
      return EventSubject.Kind.SERVICE.named(name);
    }

    private boolean isOpen(FindingCode code) {
      return input.open().stream()
          .anyMatch(open -> open.code() == code && open.subject().equals(subject()));
    }

    private void add(FindingCode code, String problem, String remedy) {
      String details =
          pinnedNode()
              .map(node ->
                  " It can run only on %s, which is %s%s."
                      .formatted(
                          node, isInactive(node) ? "drained or paused" : "down", localData(node)))
              .or(() -> service.error().map(error -> " Last error: " + error.message() + "."))
              .orElse("");
      findings.warning(
          code,
          subject(),
          "Service %s %s.%s".formatted(name, problem, details),
          remedy,
          EventSubject.Kind.STACK.named(stack));
    }
  }
}
