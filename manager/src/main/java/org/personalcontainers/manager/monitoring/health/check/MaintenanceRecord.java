package org.personalcontainers.manager.monitoring.health.check;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.TypedDocument;

/**
 * What the leader's last maintenance check has found.
 *
 * @param lastWindow the windows that began until this time are dealt with
 * @param concentrated the services whose replicas are all on one node
 * @param schedule the windows to which that time applies
 * @param missed the last window, if no update could start in it
 */
public record MaintenanceRecord(
    Instant lastWindow,
    SortedMap<NodeName, PendingUpdates> updates,
    List<String> concentrated,
    Optional<Schedule> schedule,
    Optional<MissedWindow> missed) {
  public static final TypedDocument<MaintenanceRecord> DOCUMENT =
      new TypedDocument<>(
          new DocumentName("maintenance"),
          MaintenanceRecord.class,
          new MaintenanceRecord(
              Instant.EPOCH, new TreeMap<>(), List.of(), Optional.empty(), Optional.empty()));

  /** The start of a window, and why nothing was started in it. */
  public record MissedWindow(Instant start, String reason) {}

  public MaintenanceRecord withWindow(
      Optional<Schedule> windows, Instant handled, Optional<MissedWindow> lastMissed) {
    return new MaintenanceRecord(handled, updates, concentrated, windows, lastMissed);
  }

  public MaintenanceRecord withCheck(
      SortedMap<NodeName, PendingUpdates> pending, List<String> services) {
    return new MaintenanceRecord(lastWindow, pending, services, schedule, missed);
  }
}
