package org.personalcontainers.manager.monitoring.alerts;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.personalcontainers.core.api.AlertList.Alert;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.spec.AlertsSpec.Channel;

/** Tracks what each channel has been sent, and works out what it must be sent next. */
final class AlertTracker {
  /** The limit for one notification. The next one contains the rest. */
  private static final int MAX_ITEMS = 50;

  /** The unresolved alerts, and the time after which each counts as resolved. */
  private final Map<Alert, Instant> expiries = new LinkedHashMap<>();

  AlertTracker(List<Alert> sent, Instant expiry) {
    sent.forEach(alert -> expiries.put(alert, expiry));
  }

  static boolean isAbout(Alert alert, Finding finding) {
    return alert.code() == finding.code() && alert.subject().equals(finding.subject());
  }

  List<Alert> sent() {
    return List.copyOf(expiries.keySet());
  }

  /** Postpones the resolution of the alerts whose problem still exists. */
  void extend(Predicate<Alert> isOpen, Instant expiry) {
    expiries.replaceAll((alert, old) -> isOpen.test(alert) ? expiry : old);
  }

  void retain(List<Channel> channels) {
    expiries.keySet().removeIf(alert -> !channels.contains(alert.channel()));
  }

  /** Returns the findings that are new to the channel, or have become more severe. */
  List<Finding> unsent(Channel channel, List<Finding> findings) {
    return findings.stream()
        .filter(
            finding ->
                sentTo(channel)
                    .filter(alert -> isAbout(alert, finding))
                    .noneMatch(alert -> alert.severity().compareTo(finding.severity()) >= 0))
        .limit(MAX_ITEMS)
        .toList();
  }

  List<Alert> resolved(Channel channel, Instant now) {
    return sentTo(channel)
        .filter(alert -> now.isAfter(expiries.getOrDefault(alert, now)))
        .limit(MAX_ITEMS)
        .toList();
  }

  void onDelivered(Channel channel, AlertNotification message, Instant expiry) {
    message.resolved().forEach(expiries::remove);
    for (Finding finding : message.firing()) {
      expiries.keySet().removeIf(alert -> alert.channel() == channel && isAbout(alert, finding));
      expiries.put(
          new Alert(
              channel, finding.code(), finding.severity(), finding.subject(), finding.since()),
          expiry);
    }
  }

  private Stream<Alert> sentTo(Channel channel) {
    return expiries.keySet().stream().filter(alert -> alert.channel() == channel);
  }
}
