package org.personalcontainers.core.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceDependency;
import org.personalcontainers.core.compose.ServiceDependency.Condition;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.TaskError;

/**
 * Decides which services of a deployment must wait for their dependencies. Only creating and
 * updating a service waits: swarm restarts the tasks of a deployed service by itself.
 */
public record StartOrder(DesiredStack.Running desired, Map<ServiceName, ServiceStatus> observed) {

  public static StartOrder of(DesiredStack.Running desired, Optional<StackStatus> observed) {
    return new StartOrder(desired, observed.map(StackStatus::services).orElseGet(TreeMap::new));
  }

  /** Returns the services that must not be created or updated yet. */
  public SortedSet<ServiceName> deferred() {
    SortedSet<ServiceName> deferred = new TreeSet<>(desired.services().keySet());
    deferred.removeIf(service -> awaitedBy(service).isEmpty());
    return deferred;
  }

  /** Returns the dependencies that keep the service from being created or updated. */
  public List<ServiceName> awaitedBy(ServiceName service) {
    return deployed(service).isPresent()
        ? List.of()
        : desired.dependenciesOf(service).stream()
            .filter(dependency -> !isMet(dependency, observed.containsKey(service)))
            .map(ServiceDependency::service)
            .toList();
  }

  /** Returns the databases that the service needs, and that do not accept connections. */
  public List<ServiceName> unavailableDatabasesOf(ServiceName service) {
    return desired.dependenciesOf(service).stream()
        .map(ServiceDependency::service)
        .filter(name ->
            Optional.ofNullable(observed.get(name))
                .filter(ServiceStatus::isUnavailableDatabase)
                .isPresent())
        .toList();
  }

  /** Returns the status of the service if swarm has its desired content. */
  private Optional<ServiceStatus> deployed(ServiceName service) {
    return Optional.ofNullable(observed.get(service))
        .filter(status -> status.content().isPresent())
        .filter(status -> status.content().get().equals(desired.services().get(service)));
  }

  private boolean isMet(ServiceDependency dependency, boolean isUpdate) {
    ServiceStatus status = deployed(dependency.service()).orElse(null);
    if (status == null) {
      return false;
    }
    // An old migration can reject the new schema, and must not keep a failed version running.
    boolean isOptional = !dependency.required() || desired.rollback().isPresent();
    if (isOptional && hasFailed(dependency.service(), status)) {
      return true;
    }
    boolean isUpdating = status.rollout() == ServiceStatus.Rollout.UPDATING;
    if (dependency.condition() == Condition.COMPLETED_SUCCESSFULLY) {
      return status.desired() == 0 && !isUpdating;
    }
    // A broken service that this deployment does not change must not block a rollback or a repair.
    if (isUpdate && status.version() <= desired.since()) {
      return !status.isStartingDatabase();
    }
    // Swarm resolves the name of a service only when it is healthy, so a start alone is not enough.
    boolean hasExited = dependency.condition() == Condition.STARTED && hasExited(status);
    return hasExited || (!isUpdating && status.running() >= status.desired());
  }

  private static boolean hasExited(ServiceStatus status) {
    return status.error().isPresent() && status.lastExit().isPresent();
  }

  /** Swarm also reports an error for a task that waits for its block volume or its predecessor. */
  private boolean hasFailed(ServiceName service, ServiceStatus status) {
    boolean mayBeWaiting =
        status.rollout() == ServiceStatus.Rollout.UPDATING
            || desired.blockVolumeGroups().stream()
                .anyMatch(group -> group.services().contains(service));
    return hasExited(status)
        || status.hasError(TaskError.Cause.PULL_FAILED)
        || (status.error().isPresent() && !mayBeWaiting);
  }
}
