package org.personalcontainers.core.api.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.operation.MaintenanceTask;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.NodeName;

/**
 * The maintenance window and the pending updates.
 *
 * @param updates omits the nodes that did not respond
 * @param migrationPending whether the cluster state still has the format of an earlier version
 */
public record MaintenanceStatus(
    MaintenanceSpec settings,
    Optional<Instant> nextWindow,
    SortedMap<NodeName, PendingUpdates> updates,
    boolean migrationPending) {
  /**
   * Starts a rolling reboot or upgrade.
   *
   * @param node empty for all nodes
   * @param version the version of Personal Containers; empty for the newest one
   * @param force whether to accept the current findings; quorum and heals are still checked
   */
  public record Request(
      MaintenanceTask.MaintainNodes.Work work,
      Optional<NodeName> node,
      Optional<String> version,
      boolean force) {
    public Request {
      if (version.filter(text -> !text.matches("[0-9][A-Za-z0-9.+~:-]{0,99}")).isPresent()) {
        throw new InvalidValueException(
            "invalid version " + InvalidValueException.quoted(version.get()),
            "use a version such as 0.1.0");
      }
    }
  }

  /**
   * The started operations.
   *
   * @param warnings what they will interrupt
   */
  public record Started(List<OperationList.Item> operations, List<String> warnings) {}
}
