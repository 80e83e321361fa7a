package org.personalcontainers.manager.monitoring.alerts;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.core.api.monitoring.AlertList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.value.ClusterName;

/**
 * One message to a channel, and the body of a JSON webhook. A test has no findings.
 *
 * @param title one line of ASCII
 * @param health empty if the sender is not the leader and does not know it
 */
public record AlertNotification(
    ClusterName cluster,
    Instant time,
    String title,
    String text,
    Optional<HealthState> health,
    List<Finding> firing,
    List<AlertList.Alert> resolved) {
  static AlertNotification test(ClusterName cluster, Instant time) {
    return new AlertNotification(
        cluster,
        time,
        cluster + ": test notification",
        "This is a test from pcctl alert test. Alerts of cluster " + cluster + " arrive here.",
        Optional.empty(),
        List.of(),
        List.of());
  }

  static AlertNotification of(
      ClusterName cluster,
      Instant time,
      Optional<HealthState> health,
      List<Finding> firing,
      List<AlertList.Alert> resolved) {
    List<String> names = new ArrayList<>();
    List<String> paragraphs = new ArrayList<>();
    for (Finding finding : firing) {
      names.add(name(finding.code(), finding.subject()));
      paragraphs.add(
          "%s: %s: %s\n%s\nFirst seen at %s."
              .formatted(
                  finding.severity().name().toLowerCase(Locale.ROOT),
                  finding.code(),
                  finding.message(),
                  finding.remedy(),
                  finding.since().truncatedTo(ChronoUnit.SECONDS)));
    }
    for (AlertList.Alert alert : resolved) {
      names.add("resolved: " + name(alert.code(), alert.subject()));
      paragraphs.add(
          "%s, first seen at %s."
              .formatted(names.getLast(), alert.since().truncatedTo(ChronoUnit.SECONDS)));
    }
    health.ifPresent(state -> paragraphs.add("Cluster " + cluster + " is " + state + "."));
    String more = names.size() > 1 ? " and " + (names.size() - 1) + " more" : "";
    String title = (cluster + ": " + names.getFirst() + more).replaceAll("[^ -~]", "?");
    return new AlertNotification(
        cluster, time, title, String.join("\n\n", paragraphs), health, firing, resolved);
  }

  private static String name(FindingCode code, EventSubject subject) {
    return subject.equals(EventSubject.CLUSTER) ? code.name() : code + " " + subject;
  }
}
