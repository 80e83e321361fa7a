package org.personalcontainers.manager.store.events;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.api.EventType;

/**
 * Records events when this manager starts and stops reconciling. With a slow disk or an unwritable
 * store, the leader loop can restart every few seconds for hours, so each reason is recorded only
 * once. Confined to the reconciler thread, except for {@link #stallReason}.
 */
public final class LeadershipEvents {
  /** Further reasons would add no information. */
  private static final int MAX_REASONS = 10;

  private final EventLog eventLog;

  /** The reasons for stopping since the last successful pass. */
  private final Set<String> failureReasons = new HashSet<>();

  private long term;
  private boolean reconciling;
  private boolean awaitingBootstrap;
  private volatile Optional<String> stallReason = Optional.empty();

  public LeadershipEvents(EventLog eventLog) {
    this.eventLog = eventLog;
  }

  /** Returns the last reason for stopping if the leader has repeatedly failed to reconcile. */
  public Optional<String> stallReason() {
    return stallReason;
  }

  public void onStarted(long newTerm) {
    term = newTerm;
    reconciling = false;
    if (failureReasons.isEmpty() && !awaitingBootstrap) {
      recordStart();
    }
  }

  private void recordStart() {
    eventLog.recordLocal(EventType.LEADER_ELECTED, "became leader in term " + term);
  }

  /** Called when a step is dispatched or the plan is empty. */
  public void onReconciling() {
    reconciling = true;
    stallReason = Optional.empty();
    if (!failureReasons.isEmpty()) {
      failureReasons.clear();
      recordStart();
    }
  }

  public void onStopped(String reason, boolean awaitsBootstrap) {
    awaitingBootstrap = awaitsBootstrap;
    if (awaitingBootstrap) {
      return;
    }
    // One failure is normal when leadership is lost immediately.
    stallReason = reconciling || failureReasons.isEmpty() ? Optional.empty() : Optional.of(reason);
    if (reconciling || (failureReasons.size() < MAX_REASONS && failureReasons.add(reason))) {
      eventLog.recordLocal(EventType.LEADER_STOPPED, "stopped reconciling: " + reason);
    }
  }
}
