package org.personalcontainers.core.status;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.ServiceStatus.Rollout;
import org.personalcontainers.core.value.SortedCopies;

/** The services of one deployed stack. There is at least one. */
public record StackStatus(SortedMap<ServiceName, ServiceStatus> services) {
  public StackStatus {
    services = SortedCopies.copy(services);
  }

  /**
   * Returns whether this cluster deployed any of the services. Services deployed by other tools
   * have no content hash.
   */
  public boolean isManaged() {
    return services.values().stream().anyMatch(service -> service.content().isPresent());
  }

  /** Returns the databases that are initializing or recovering. */
  public List<ServiceName> startingDatabases() {
    return services.entrySet().stream()
        .filter(service -> service.getValue().isStartingDatabase())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns a version that increases with every change to a service. */
  public long asOf() {
    return services.values().stream().mapToLong(ServiceStatus::version).max().orElse(0);
  }

  /** Returns the deployment, marked as later than every update of this stack so far. */
  public DesiredStack.Running startDeployment(DesiredStack.Running deployment) {
    return deployment.after(
        asOf(),
        services.values().stream().flatMap(service -> service.updateStart().stream()).toList());
  }

  /** Returns the services whose update to the desired state failed. */
  public SortedMap<ServiceName, ServiceStatus> failedUpdates(DesiredStack.Running desired) {
    SortedMap<ServiceName, ServiceStatus> failed = new TreeMap<>(services);
    failed
        .entrySet()
        .removeIf(service -> !isFailedUpdate(desired, service.getKey(), service.getValue()));
    return failed;
  }

  /**
   * Swarm reports a rollback until the service's next update, even if the service now matches the
   * desired state.
   */
  private static boolean isFailedUpdate(
      DesiredStack.Running desired, ServiceName name, ServiceStatus service) {
    ContentHash desiredHash = desired.services().get(name);
    return desiredHash != null
        && service.wasUpdatedBy(desired)
        && service.rollout().hasFailed()
        && (service.rollout() == Rollout.PAUSED
            || !service.content().equals(Optional.of(desiredHash)));
  }
}
