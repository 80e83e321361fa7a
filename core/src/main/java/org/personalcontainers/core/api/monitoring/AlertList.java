package org.personalcontainers.core.api.monitoring;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.spec.AlertsSpec.Channel;

/** The alert channels, the alerts that were sent and are not resolved yet, and the mutes. */
public record AlertList(List<Destination> channels, List<Alert> alerts, List<Mute> mutes) {
  public AlertList {
    channels = List.copyOf(channels);
    alerts = List.copyOf(alerts);
    mutes = List.copyOf(mutes);
  }

  /**
   * A configured channel.
   *
   * @param target a host, or the name of the secret that contains the URL
   * @param error why deliveries fail
   */
  public record Destination(Channel name, String target, Optional<String> error) {}

  /** A finding that was sent to a channel. */
  public record Alert(
      Channel channel, FindingCode code, Severity severity, EventSubject subject, Instant since) {}

  /** No alert with this code is sent until the given time. */
  public record Mute(FindingCode code, Instant until, String by) {}

  /** The duration of a new mute. */
  public record MuteRequest(long durationSeconds) {}

  /** The result of a test notification for each channel. */
  public record TestResult(List<Destination> channels) {
    public TestResult {
      channels = List.copyOf(channels);
    }
  }
}
