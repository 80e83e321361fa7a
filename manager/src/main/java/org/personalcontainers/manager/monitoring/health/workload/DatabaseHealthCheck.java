package org.personalcontainers.manager.monitoring.health.workload;

import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.StartOrder;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/**
 * Reports databases that are moving, starting or recovering. {@link ServiceHealthCheck} reports one
 * that fails to start. In both cases, the services that need it are listed as the consequence.
 */
public final class DatabaseHealthCheck implements HealthCheck {

  /** A database that does not accept connections. */
  private record Outage(
      StackName stack, ServiceName service, ServiceStatus status, StartOrder order) {
    String name() {
      return stack + "_" + service;
    }

    EventSubject subject() {
      return EventSubject.Kind.SERVICE.named(name());
    }

    List<String> clients() {
      return order.desired().services().keySet().stream()
          .filter(other -> order.unavailableDatabasesOf(other).contains(service))
          .map(other -> stack + "_" + other)
          .toList();
    }
  }

  private static List<Outage> outages(HealthInput input) {
    List<Outage> outages = new ArrayList<>();
    for (var stack : input.cluster().stacks().entrySet()) {
      if (stack.getValue() instanceof DesiredStack.Running run) {
        StartOrder order = StartOrder.of(run, input.cluster().observedStack(stack.getKey()));
        order.observed().entrySet().stream()
            .filter(service -> service.getValue().isUnavailableDatabase())
            .map(service -> new Outage(stack.getKey(), service.getKey(), service.getValue(), order))
            .forEach(outages::add);
      }
    }
    return outages;
  }

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    if (findings.has(FindingCode.QUORUM_LOST)) {
      return;
    }
    for (Outage outage : outages(input)) {
      if (findings.explainsOutageOf(outage.subject())) {
        continue;
      }
      if (outage.status().isStartingDatabase()) {
        add(
            outage,
            "is starting or recovering, and does not accept connections yet",
            "To follow its progress, run: pcctl stack logs "
                + outage.stack()
                + " "
                + outage.service(),
            findings);
      } else if (outage.order().desired().hasPassed() && isMoving(input, outage)) {
        add(
            outage,
            "is moving or restarting",
            "To see its tasks, run: pcctl stack ps " + outage.stack(),
            findings);
      }
    }
  }

  /** Until a node has the label of its block volume, swarm reports an error for the task. */
  private static boolean isMoving(HealthInput input, Outage outage) {
    return outage.status().error().isEmpty()
        || BlockPlacement.awaitedVolume(input.cluster(), outage.order().desired(), outage.service())
            .isPresent();
  }

  private static void add(Outage outage, String state, String remedy, FindingCollector findings) {
    findings.warning(
        FindingCode.DATABASE_UNAVAILABLE,
        outage.subject(),
        "Database %s %s.".formatted(outage.name(), state),
        remedy,
        EventSubject.Kind.STACK.named(outage.stack()));
  }

  /** Adds the services that need a database to the finding that says why it is away. */
  public static void addConsequences(HealthInput input, FindingCollector findings) {
    for (Outage outage : outages(input)) {
      List<String> clients = outage.clients();
      findings.all().stream()
          .filter(cause -> !clients.isEmpty() && cause.concerns(outage.subject()))
          .findFirst()
          .ifPresent(cause ->
              findings.appendToMessage(
                  cause.subject(),
                  (clients.size() == 1
                          ? "Service %s waits for the database."
                          : "Services %s wait for the database.")
                      .formatted(String.join(", ", clients)),
                  clients.stream()
                      .map(EventSubject.Kind.SERVICE::named)
                      .toArray(EventSubject[]::new)));
    }
  }
}
