package org.personalcontainers.manager.monitoring.alerts;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.personalcontainers.core.health.HealthState;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.AlertsSpec.Channel;
import org.personalcontainers.core.spec.AlertsSpec.Email;
import org.personalcontainers.core.spec.AlertsSpec.Webhook;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.monitoring.health.check.AlertFailure;
import org.personalcontainers.manager.store.secret.SecretRepository;

/**
 * Delivers notifications with curl, which implements HTTP, SMTP and TLS, and uses the host's CA
 * certificates. It reads all options from stdin, so other processes cannot see the credentials.
 */
public final class AlertSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final JsonCodec<AlertNotification> JSON = JsonCodec.large(AlertNotification.class);

  /** ntfy turns a message of more than 4096 bytes into an attachment. */
  private static final int MAX_CHAT_BYTES = 3900;

  private final CommandRunner runner;

  /** The body of a Slack-compatible webhook. */
  public record SlackMessage(String text) {}

  /** Its message contains no credentials. */
  private static final class UnusableSecretException extends RuntimeException {
    UnusableSecretException(String message) {
      super(message);
    }
  }

  public AlertSender() {
    this(new ProcessCommandRunner(List.of()));
  }

  AlertSender(CommandRunner runner) {
    this.runner = runner;
  }

  /** Blocks, and returns the error if the delivery failed. The heartbeat has no content. */
  Optional<String> send(
      AlertsSpec spec, Channel channel, AlertNotification message, SecretRepository secrets) {
    CurlRequest request = new CurlRequest(secrets);
    try {
      switch (channel) {
        case NTFY -> ntfy(request, spec.ntfy().orElseThrow(), message);
        case EMAIL -> email(request, spec.email().orElseThrow(), message);
        case WEBHOOK -> webhook(request, spec.webhook().orElseThrow(), message);
        case HEARTBEAT -> request.url(spec.heartbeat().orElseThrow());
      }
    } catch (UnusableSecretException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    return request.run(runner);
  }

  private static void ntfy(CurlRequest request, AlertsSpec.Ntfy ntfy, AlertNotification message) {
    request.url(ntfy.url());
    ntfy.token().ifPresent(request::bearerToken);
    boolean critical = HealthState.of(message.firing()) == HealthState.CRITICAL;
    String tag = critical ? "rotating_light" : "warning";
    request.header("Title", message.title());
    request.header("Priority", critical ? "high" : "default");
    request.header("Tags", message.firing().isEmpty() ? "white_check_mark" : tag);
    request.post("text/plain; charset=utf-8", shorten(message.text()));
  }

  private static void webhook(CurlRequest request, Webhook webhook, AlertNotification message) {
    request.url(webhook.url());
    webhook.token().ifPresent(request::bearerToken);
    byte[] body =
        switch (webhook.format()) {
          case JSON -> JSON.write(message);
          case SLACK -> JsonCodec.large(SlackMessage.class).write(slackMessage(message));
        };
    request.post("application/json", new String(body, StandardCharsets.UTF_8));
  }

  /** Slack interprets these three characters, for example to notify a whole channel. */
  private static SlackMessage slackMessage(AlertNotification message) {
    String text = message.title() + "\n\n" + shorten(message.text());
    return new SlackMessage(text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
  }

  private static void email(CurlRequest request, Email email, AlertNotification message) {
    request.option(
        "url", (email.tls() == Email.Tls.IMPLICIT ? "smtps://" : "smtp://") + email.server());
    if (email.tls() == Email.Tls.STARTTLS) {
      request.config.append("ssl-reqd\n");
    }
    email
        .password()
        .ifPresent(
            name -> request.option("user", email.user().orElse("") + ":" + request.secret(name)));
    String from = email.from().value();
    List<String> to = email.to().stream().map(EmailAddress::value).toList();
    request.option("mail-from", from);
    to.forEach(address -> request.option("mail-rcpt", address));
    request.header("From", from);
    request.header("To", String.join(", ", to));
    request.header("Subject", message.title());
    request.header(
        "Date",
        DateTimeFormatter.RFC_1123_DATE_TIME.format(message.time().atOffset(ZoneOffset.UTC)));
    request.header("Message-ID", "<" + UUID.randomUUID() + from.substring(from.indexOf('@')) + ">");
    request.header("Auto-Submitted", "auto-generated");
    // Unlike an upload, a form needs no temporary file, so it works when the disk is full.
    String text = (message.text() + "\n").replace("\n", "\r\n");
    request.option(
        "form",
        "=\"" + escape(text) + "\";encoder=quoted-printable;type=text/plain; charset=utf-8");
  }

  private static String shorten(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return bytes.length <= MAX_CHAT_BYTES
        ? text
        : new String(bytes, 0, MAX_CHAT_BYTES, StandardCharsets.UTF_8)
            + "...\n\nTo see all findings, run: pcctl cluster status";
  }

  private static String escape(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"");
  }

  /** The configuration file for one run of curl. */
  private static final class CurlRequest {
    private final StringBuilder config = new StringBuilder("silent\nshow-error\ngloboff\n");
    private final SecretRepository secrets;
    private Optional<String> secretHost = Optional.empty();

    CurlRequest(SecretRepository secrets) {
      this.secrets = secrets;
      option("max-time", String.valueOf(TIMEOUT.toSeconds()));
      option("output", "/dev/null");
      option("write-out", "%{response_code}");
    }

    void option(String name, String value) {
      String line = escape(value).replace("\n", "\\n").replace("\r", "\\r").replace('\0', ' ');
      config.append(name).append(" = \"").append(line).append("\"\n");
    }

    void header(String name, String value) {
      option("header", name + ": " + value);
    }

    void bearerToken(SecretName name) {
      header("Authorization", "Bearer " + secret(name));
    }

    void post(String contentType, String body) {
      header("Content-Type", contentType);
      option("data-raw", body);
    }

    void url(AlertUrl url) {
      option("url", url.secret().map(this::secretUrl).orElse(url.value()));
    }

    private String secretUrl(SecretName name) {
      String text = secret(name).strip();
      secretHost = AlertUrl.parse(text).map(URI::getHost);
      if (secretHost.isEmpty()) {
        throw new UnusableSecretException(
            "secret \"" + name + "\" is not a URL that starts with https:// or http://");
      }
      return text;
    }

    String secret(SecretName name) {
      String value =
          secrets
              .text(name)
              .orElseThrow(() -> new UnusableSecretException(AlertFailure.missing(name)))
              .replaceFirst("[\r\n]+\\z", "");
      if (value.chars().anyMatch(Character::isISOControl)) {
        throw new UnusableSecretException("secret \"" + name + "\" is not a single line of text");
      }
      return value;
    }

    Optional<String> run(CommandRunner runner) {
      List<String> command = List.of("curl", "--disable", "--config", "-");
      return switch (runner.run(TIMEOUT.plusSeconds(5), command, config.toString())) {
        case CommandRunner.Failed failed -> Optional.of(failed.reason());
        case CommandRunner.Exited(int status, String code, _) when status == 0 ->
            code.startsWith("2")
                ? Optional.empty()
                : Optional.of("the server responded with status " + code);
        case CommandRunner.Exited(int status, _, String stderr) ->
            Optional.of(error(status, stderr));
      };
    }

    /** curl's messages contain the host, but no other part of the URL. */
    private String error(int status, String stderr) {
      String text =
          stderr
              .lines()
              .filter(line -> line.startsWith("curl: ("))
              .findFirst()
              .map(line -> line.replaceFirst("^curl: \\([0-9]+\\) ", "").replaceFirst("\\.$", ""))
              .orElse("curl exited with status " + status);
      return secretHost
          .map(host -> text.replaceAll("(?i)" + Pattern.quote(host), "HOST"))
          .orElse(text);
    }
  }
}
