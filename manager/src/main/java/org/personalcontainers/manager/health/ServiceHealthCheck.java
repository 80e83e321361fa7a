package org.personalcontainers.manager.health;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;

/** Reports services whose tasks are missing, keep exiting or fail their health check. */
final class ServiceHealthCheck implements HealthCheck {
  /** Swarm's scheduler reports this if a task cannot be placed while a node is down. */
  private static final String NODE_DOWN_ERROR = "not available for new tasks";

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (findings.has(FindingCode.QUORUM_LOST)) {
      return;
    }
    Optional<SortedMap<StackName, StackStatus>> stacks =
        input.cluster().swarm().flatMap(view -> view.cluster().stacks().ifKnown());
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
        .forEach(
            open ->
                findings.add(
                    open.code(), open.severity(), open.subject(), open.message(), open.remedy()));
  }

  private static void check(
      StackName stack, StackStatus status, HealthInput input, FindingCollector findings) {
    Optional<DesiredStack> desired = Optional.ofNullable(input.cluster().stacks().get(stack));
    boolean isStopping =
        status.isManaged()
            && desired.filter(found -> !(found instanceof DesiredStack.Running)).isPresent();
    boolean hasFailedDeployment =
        findings.all().stream()
            .anyMatch(
                finding ->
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
    status
        .services()
        .forEach(
            (name, service) -> {
              String logs =
                  status.isManaged()
                      ? "pcctl stack logs " + stack + " " + name
                      : "docker service logs " + stack + "_" + name;
              String tasks =
                  status.isManaged()
                      ? "pcctl stack ps " + stack
                      : "docker stack ps --no-trunc " + stack;
              new ServiceEvaluation(input, findings, stack + "_" + name, service, logs, tasks)
                  .run(isDeploying);
            });
  }

  private record ServiceEvaluation(
      HealthInput input,
      FindingCollector findings,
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
      } else if (error().contains(ServiceStatus.HEALTH_CHECK_ERROR)) {
        add(
            FindingCode.SERVICE_UNHEALTHY,
            "is unhealthy, so Docker stops its containers",
            "Fix the service or its health check. To see its logs, run: " + logsCommand);
      } else if (!service.isCrashLooping()) {
        add(
            FindingCode.SERVICE_DEGRADED,
            "has %d of %d tasks running".formatted(service.running(), service.desired()),
            "To see why its tasks do not run, run: " + tasksCommand);
      } else if (lacksTasks || isOpen(FindingCode.SERVICE_CRASH_LOOP)) {
        // A service that crashed while it waited for its database, and runs now, is not reported.
        add(
            FindingCode.SERVICE_CRASH_LOOP,
            "keeps exiting and restarting",
            "To see its logs, run: " + logsCommand);
      }
    }

    private boolean isExplained() {
      if (findings.has(FindingCode.VOLUME_UNAVAILABLE) && error().contains("mount")) {
        return true;
      }
      List<NodeName> down =
          input.cluster().spec().nodes().keySet().stream()
              .filter(findings::explainsOutageOf)
              .toList();
      if (down.isEmpty()
          || input.open().stream().anyMatch(open -> open.subject().equals(subject()))) {
        return false;
      }
      if (!error().contains(NODE_DOWN_ERROR)) {
        return down.stream().anyMatch(node -> error().contains("(on " + node + ")"));
      }
      if (service.running() == 0) {
        NodeName node =
            down.stream()
                .filter(found -> error().contains("== " + found))
                .findFirst()
                .orElse(down.getFirst());
        findings.appendToMessage(
            EventSubject.node(node),
            "Service %s is down because no other node can run it.".formatted(name));
      }
      return true;
    }

    private String error() {
      return service.error().orElse("");
    }

    private EventSubject subject() {
      return EventSubject.Kind.SERVICE.named(name);
    }

    private boolean isOpen(FindingCode code) {
      return input.open().stream()
          .anyMatch(open -> open.code() == code && open.subject().equals(subject()));
    }

    private void add(FindingCode code, String problem, String remedy) {
      String details = service.error().map(text -> " Last error: " + text + ".").orElse("");
      findings.add(
          code,
          Severity.WARNING,
          subject(),
          "Service %s %s.%s".formatted(name, problem, details),
          remedy);
    }
  }
}
