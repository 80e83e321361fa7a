package org.personalcontainers.core.spec;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.SecretName;

/**
 * Where and when the cluster sends notifications about health findings.
 *
 * @param grace how long a finding must last before it is sent
 */
public record AlertsSpec(
    Duration grace,
    MinimumSeverity severity,
    Optional<Ntfy> ntfy,
    Optional<Email> email,
    Optional<Webhook> webhook,
    Optional<AlertUrl> heartbeat) {
  /** Long enough for a node to reboot, and for a volume to heal after that. */
  public static final Duration DEFAULT_GRACE = Duration.ofMinutes(3);

  /** The lowest severity that is sent. */
  public enum MinimumSeverity {
    WARNING,
    CRITICAL
  }

  /** The names of the destinations, as in cluster.yml. */
  public enum Channel {
    NTFY,
    EMAIL,
    WEBHOOK,
    HEARTBEAT;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A topic on an ntfy server. */
  public record Ntfy(AlertUrl url, Optional<SecretName> token) {}

  /** A URL that receives a POST request for each notification. */
  public record Webhook(AlertUrl url, Format format, Optional<SecretName> token) {
    /** The body of the request. */
    public enum Format {
      JSON,
      SLACK
    }
  }

  /**
   * Recipients and an SMTP server.
   *
   * @param server the host and port
   */
  public record Email(
      List<EmailAddress> to,
      EmailAddress from,
      String server,
      Tls tls,
      Optional<String> user,
      Optional<SecretName> password) {
    public Email {
      to = List.copyOf(to);
    }

    /** How the connection is encrypted. */
    public enum Tls {
      STARTTLS,
      IMPLICIT,
      NONE
    }
  }

  /** Returns the configured channels. */
  public List<Channel> channels() {
    return Stream.of(
            ntfy.map(_ -> Channel.NTFY),
            email.map(_ -> Channel.EMAIL),
            webhook.map(_ -> Channel.WEBHOOK),
            heartbeat.map(_ -> Channel.HEARTBEAT))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the secrets that a channel uses. */
  public List<SecretName> secrets(Channel channel) {
    Stream<Optional<SecretName>> secrets =
        switch (channel) {
          case NTFY -> ntfy.stream().flatMap(it -> Stream.of(it.url().secret(), it.token()));
          case EMAIL -> email.stream().map(Email::password);
          case WEBHOOK -> webhook.stream().flatMap(it -> Stream.of(it.url().secret(), it.token()));
          case HEARTBEAT -> heartbeat.stream().map(AlertUrl::secret);
        };
    return secrets.flatMap(Optional::stream).toList();
  }

  public List<SecretName> secrets() {
    return channels().stream().flatMap(channel -> secrets(channel).stream()).distinct().toList();
  }
}
