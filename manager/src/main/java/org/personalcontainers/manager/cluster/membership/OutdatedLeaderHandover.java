package org.personalcontainers.manager.cluster.membership;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.ClusterStateDocument;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.StoreResult;

/**
 * Makes a leader step down if it cannot read the cluster state because a newer manager wrote it.
 * Nothing would be reconciled while it is the leader. It remains a Raft member.
 */
final class OutdatedLeaderHandover {
  /** Limits how fast leadership rotates if the other managers are outdated too. */
  static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

  private final RaftMembershipController.Services services;
  private final LongSupplier nanoClock;
  private long nextAttempt;

  OutdatedLeaderHandover(RaftMembershipController.Services services, LongSupplier nanoClock) {
    this.services = services;
    this.nanoClock = nanoClock;
    this.nextAttempt = nanoClock.getAsLong();
  }

  boolean isDue() {
    return store().role() instanceof RaftRole.Leader
        && store().members().size() > 1
        && nanoClock.getAsLong() - nextAttempt >= 0
        && !canReadState();
  }

  private DocumentStore store() {
    return services.store();
  }

  private boolean canReadState() {
    try {
      Optional<ClusterState> _ = ClusterStateDocument.of(store());
      return !StateSchema.CURRENT.isOlderThan(store());
    } catch (DecodeException e) {
      return false;
    }
  }

  /** Blocks. If the others elect no leader, this manager is elected again and retries. */
  void run(long term) {
    Duration delay = tryStepDown(term) ? MIN_INTERVAL : MembershipSchedule.MIN_INTERVAL;
    nextAttempt = nanoClock.getAsLong() + delay.toNanos();
  }

  /**
   * A new leader may not have applied all its entries yet. Only a quorum round ensures that it
   * reads the latest state.
   */
  private boolean tryStepDown(long term) {
    StoreResult round = store().confirmLeadership(term);
    if (!(round instanceof StoreResult.Committed || round instanceof StoreResult.Incompatible)
        || canReadState()) {
      return false;
    }
    StoreResult result = store().remove(services.self());
    if (result instanceof StoreResult.NotLeader) {
      services
          .eventLog()
          .record(
              EventType.MANAGER_OUTDATED,
              EventSubject.node(services.self().node()),
              "manager is too old to read the cluster state and is transferring leadership; upgrade"
                  + " personal-containers-manager on this node");
      return true;
    }
    services.log().accept("leadership transfer failed: " + result.describe());
    return false;
  }
}
