package org.personalcontainers.manager.monitoring.health;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.TypedDocument;

/**
 * What the leader's last maintenance check has found.
 *
 * @param lastWindow the start of the last window in which it began to update the OS
 * @param concentrated the services whose replicas are all on one node
 */
public record MaintenanceRecord(
    Instant lastWindow, SortedMap<NodeName, PendingUpdates> updates, List<String> concentrated) {
  public static final TypedDocument<MaintenanceRecord> DOCUMENT =
      new TypedDocument<>(
          new DocumentName("maintenance"),
          MaintenanceRecord.class,
          new MaintenanceRecord(Instant.EPOCH, new TreeMap<>(), List.of()));
}
