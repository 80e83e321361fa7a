package org.personalcontainers.manager.monitoring.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.health.Severity;

/**
 * Turns the conditions that the checks report into open findings. A finding opens when its
 * condition has lasted for the delay of its code, and closes when it has been absent for {@link
 * #CLOSE_DELAY}. Thread-safe.
 */
final class FindingTracker {
  static final Duration CLOSE_DELAY = Duration.ofSeconds(25);

  private record TrackedFinding(Finding finding, boolean open, Instant lastSeen) {}

  private List<TrackedFinding> tracked;
  private Instant updated;

  /** Whether no evaluation has been free of problems since the start or since the last finding. */
  private boolean recovering = true;

  /** Continues with the findings that an earlier leader opened. */
  FindingTracker(List<Finding> open, Instant now) {
    this.tracked = open.stream().map(finding -> new TrackedFinding(finding, true, now)).toList();
    this.updated = now;
  }

  synchronized void update(List<Finding> conditions, Instant now) {
    List<TrackedFinding> next = new ArrayList<>();
    conditions.forEach(condition -> next.add(track(condition, now)));
    tracked.stream()
        .filter(old -> old.open() && now.isBefore(old.lastSeen().plus(CLOSE_DELAY)))
        .filter(old -> conditions.stream().noneMatch(old.finding()::isSameAs))
        .map(old -> new TrackedFinding(old.finding().asUnconfirmed(), true, old.lastSeen()))
        .forEach(next::add);
    recovering = !isHealthy(visible(conditions, now));
    tracked = next;
    updated = now;
  }

  private TrackedFinding track(Finding condition, Instant now) {
    Optional<TrackedFinding> old =
        tracked.stream().filter(other -> other.finding().isSameAs(condition)).findFirst();
    Instant since = old.map(found -> found.finding().since()).orElse(now);
    boolean open =
        old.filter(TrackedFinding::open).isPresent()
            || !now.isBefore(since.plus(condition.code().delay()));
    return new TrackedFinding(condition.withSince(since), open, now);
  }

  /** Returns the open findings. Those that are about to close are unconfirmed. */
  synchronized List<Finding> open() {
    return tracked.stream().filter(TrackedFinding::open).map(TrackedFinding::finding).toList();
  }

  /** Returns whether a condition is waiting for its delay. */
  synchronized boolean hasPending() {
    return tracked.stream().anyMatch(finding -> !finding.open());
  }

  /**
   * Returns the conditions to show in a status, also those that have not lasted for their delay. A
   * condition that is normal at first is shown only to keep the cluster from looking healthy while
   * it is recovering, or while the tracker is not updated.
   */
  synchronized List<Finding> visible(List<Finding> conditions, Instant now) {
    List<TrackedFinding> all = conditions.stream().map(found -> track(found, now)).toList();
    List<Finding> shown = new ArrayList<>();
    for (TrackedFinding found : all) {
      Finding finding = found.open() ? found.finding() : unconfirmed(found.finding());
      if ((found.open() || !found.finding().code().isNormalAtFirst())
          && shown.stream().noneMatch(finding::isSameAs)) {
        shown.add(finding);
      }
    }
    if ((recovering || now.isAfter(updated.plus(Duration.ofMinutes(1)))) && isHealthy(shown)) {
      all.stream()
          .map(TrackedFinding::finding)
          .filter(found -> found.severity() != Severity.INFO && isShort(found.code().delay()))
          .findFirst()
          .ifPresent(found -> shown.add(unconfirmed(found)));
    }
    return shown;
  }

  /** Nodes notice a dead peer at different times, which briefly looks like a network fault. */
  private static Finding unconfirmed(Finding condition) {
    Finding shown =
        condition.code() == FindingCode.NETWORK_PARTITION
                || condition.code() == FindingCode.PORT_BLOCKED
            ? new Finding(
                FindingCode.HEALTH_UNKNOWN,
                Severity.WARNING,
                EventSubject.CLUSTER,
                condition.since(),
                "Some connections between nodes have failed, and the cause is not known yet.",
                "Wait 30 seconds, then run: pcctl cluster status")
            : condition;
    return shown.asUnconfirmed();
  }

  /** A longer delay belongs to a condition that is normal for a while, such as an image pull. */
  private static boolean isShort(Duration delay) {
    return delay.compareTo(Duration.ofMinutes(1)) <= 0;
  }

  static boolean isHealthy(List<Finding> findings) {
    return HealthState.of(findings) == HealthState.HEALTHY;
  }
}
