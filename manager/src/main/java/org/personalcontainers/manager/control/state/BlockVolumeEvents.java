package org.personalcontainers.manager.control.state;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.ledger.BlockLedger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.ClusterTask;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.events.EventSink;

/** Records which block volumes moved, why, and how long they were unavailable. */
final class BlockVolumeEvents {
  /** How long the health checks report an I/O error. */
  private static final Duration ERROR_RETENTION = Duration.ofHours(1);

  private record Interruption(NodeName node, Instant since, String cause) {}

  private record IoError(NodeName node, Instant time) {}

  private final EventSink events;
  private final InstantSource clock;
  private final Map<BlockVolumeName, Interruption> interrupted = new TreeMap<>();
  private final Map<BlockVolumeName, IoError> errors = new TreeMap<>();
  private Optional<SortedSet<NodeName>> fenced = Optional.empty();

  BlockVolumeEvents(EventSink events, InstantSource clock) {
    this.events = events;
    this.clock = clock;
  }

  synchronized void reset() {
    interrupted.clear();
    fenced = Optional.empty();
  }

  /** Returns the node on which each volume recently failed. */
  synchronized Map<BlockVolumeName, NodeName> ioErrors() {
    errors.values().removeIf(error -> error.time().plus(ERROR_RETENTION).isBefore(clock.instant()));
    return errors.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, error -> error.getValue().node()));
  }

  synchronized void onPlanned(PlanningInput input) {
    BlockLedger ledger = input.ledger().blocks();
    fenced.ifPresent(before -> {
      recordAdded(
          before,
          ledger.fenced(),
          EventType.NODE_FENCED,
          "fenced, so that its block volumes can move");
      recordAdded(ledger.fenced(), before, EventType.NODE_READMITTED, "readmitted to the storage");
    });
    fenced = Optional.of(ledger.fenced());
    BlockPlacement placement = new BlockPlacement(input);
    interrupted.keySet().retainAll(placement.claims().keySet());
    ledger
        .volumes()
        .forEach((volume, record) -> {
          if (record.created() && record.held() && placement.claims().containsKey(volume)) {
            track(input, placement, volume, record.node());
          }
        });
  }

  private void recordAdded(
      Set<NodeName> before, Set<NodeName> after, EventType type, String message) {
    after.stream()
        .filter(node -> !before.contains(node))
        .forEach(node -> events.record(type, EventSubject.node(node), message));
  }

  private void track(
      PlanningInput input, BlockPlacement placement, BlockVolumeName volume, NodeName node) {
    Instant now = clock.instant();
    Optional<BlockStatus.State> state =
        placement
            .status(node)
            .flatMap(status -> status.device(volume))
            .map(BlockStatus.Device::state);
    if (state.equals(Optional.of(BlockStatus.State.FAILED)) && placement.belongsOn(volume, node)) {
      boolean planned =
          !input.ledger().operations().running(ClusterTask.SwitchStorageTls.class).isEmpty();
      if (!planned) {
        errors.put(volume, new IoError(node, now));
      }
      String cause = planned ? "storage TLS was switched" : "it failed on " + node;
      interrupted.putIfAbsent(volume, new Interruption(node, now, cause));
    } else if (!placement.belongsOn(volume, node)) {
      Duration silence =
          input.observations().get(node) instanceof Observation.Unreachable lost
              ? lost.unreachableFor()
              : Duration.ZERO;
      interrupted.putIfAbsent(
          volume, new Interruption(node, now.minus(silence), cause(input, placement, node)));
    } else if (state.equals(Optional.of(BlockStatus.State.MOUNTED))) {
      Optional.ofNullable(interrupted.remove(volume))
          .ifPresent(ended -> {
            boolean moved = !ended.node().equals(node);
            events.record(
                moved ? EventType.VOLUME_MOVED : EventType.VOLUME_REMOUNTED,
                EventSubject.Kind.VOLUME.named(volume),
                "%s %s in %ds, because %s"
                    .formatted(
                        moved ? "moved from " + ended.node() + " to" : "mounted again on",
                        node,
                        Duration.between(ended.since(), now).toSeconds(),
                        ended.cause()));
          });
    }
  }

  private static String cause(PlanningInput input, BlockPlacement placement, NodeName node) {
    if (placement.isLost(node) || input.ledger().blocks().fenced().contains(node)) {
      return node + " was lost";
    }
    if (input
        .spec()
        .node(node)
        .filter(spec -> spec.availability() != Availability.DRAIN)
        .isEmpty()) {
      return node + " was drained";
    }
    return placement.hasStore(node)
        ? "its placement changed"
        : node + " could not reach the bricks";
  }
}
