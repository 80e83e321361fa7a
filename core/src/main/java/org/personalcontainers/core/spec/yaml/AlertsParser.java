package org.personalcontainers.core.spec.yaml;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.spec.AlertUrl;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.AlertsSpec.MinimumSeverity;
import org.personalcontainers.core.spec.AlertsSpec.Ntfy;
import org.personalcontainers.core.spec.AlertsSpec.Webhook;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlScalars;

/** Parses the {@code alerts} section. */
record AlertsParser(ParseContext context) {
  static final String EXAMPLE = "{ntfy: {url: https://ntfy.example.org/home}}";

  /** The error omits the value, which is probably the credential itself. */
  static final ScalarType<SecretName> SECRET =
      ScalarTypes.custom(
              "secret:NAME",
              text ->
                  AlertUrl.secretIn(text)
                      .orElseThrow(
                          () ->
                              new InvalidValueException(
                                  "credentials are not allowed in cluster.yml",
                                  "store the value with pcctl secret set NAME, and use secret:NAME"
                                      + " here")))
          .printedAs(name -> YamlScalars.format(AlertUrl.SECRET_PREFIX + name));

  private static final ScalarType<AlertUrl> URL =
      ScalarTypes.custom("https://example.org/abc", AlertUrl::new)
          .printedAs(url -> YamlScalars.format(url.value()));

  private static final SpecSection<Ntfy> NTFY_KEYS = new SpecSection<>();
  private static final SpecKey<AlertUrl> NTFY_URL =
      NTFY_KEYS.key("url", URL, Ntfy::url).required().withExample("https://ntfy.example.org/home");
  private static final SpecKey<SecretName> NTFY_TOKEN =
      NTFY_KEYS.optionalKey("token", SECRET, Ntfy::token);

  private static final SpecSection<Webhook> WEBHOOK_KEYS = new SpecSection<>();
  private static final SpecKey<AlertUrl> WEBHOOK_URL =
      WEBHOOK_KEYS.key("url", URL, Webhook::url).required();
  private static final SpecKey<Webhook.Format> FORMAT =
      WEBHOOK_KEYS
          .key("format", ScalarTypes.oneOf(Webhook.Format.values()), Webhook::format)
          .orDefault(Webhook.Format.JSON, "contains all fields of the findings");
  private static final SpecKey<SecretName> WEBHOOK_TOKEN =
      WEBHOOK_KEYS.optionalKey("token", SECRET, Webhook::token);

  static final SpecSection<AlertsSpec> KEYS = new SpecSection<>();
  private static final SpecKey<Duration> GRACE =
      KEYS.key(
              "grace",
              ScalarTypes.custom("3m", SpecDurations::parse).printedAs(SpecDurations::format),
              AlertsSpec::grace)
          .orDefault(AlertsSpec.DEFAULT_GRACE, "long enough for a reboot");
  private static final SpecKey<MinimumSeverity> SEVERITY =
      KEYS.key("severity", ScalarTypes.oneOf(MinimumSeverity.values()), AlertsSpec::severity)
          .orDefault(MinimumSeverity.WARNING, "a failed node is a warning");
  private static final SpecSection.Nested NTFY =
      KEYS.optionalSection(
          "ntfy", NTFY_KEYS, AlertsSpec::ntfy, "{url: https://ntfy.example.org/home}");
  private static final SpecSection.Nested EMAIL =
      KEYS.optionalSection(
          "email", AlertEmailParser.KEYS, AlertsSpec::email, AlertEmailParser.EXAMPLE);
  private static final SpecSection.Nested WEBHOOK =
      KEYS.optionalSection(
          "webhook", WEBHOOK_KEYS, AlertsSpec::webhook, "{url: secret:webhook_url}");
  private static final SpecKey<AlertUrl> HEARTBEAT =
      KEYS.optionalKey("heartbeat", URL, AlertsSpec::heartbeat);

  /** An invalid value is recorded as a problem and leaves the default in place. */
  AlertsSpec parse(MappingReader fields) {
    return new AlertsSpec(
        fields.read(GRACE).orElse(AlertsSpec.DEFAULT_GRACE),
        fields.read(SEVERITY).orElse(MinimumSeverity.WARNING),
        fields.readIfPresent(NTFY).flatMap(this::ntfy),
        fields.readIfPresent(EMAIL).flatMap(new AlertEmailParser(context)::parse),
        fields.readIfPresent(WEBHOOK).flatMap(this::webhook),
        fields.read(HEARTBEAT));
  }

  private Optional<Ntfy> ntfy(MappingReader fields) {
    Optional<AlertUrl> url = fields.read(NTFY_URL);
    Optional<SecretName> token = fields.read(NTFY_TOKEN);
    if (url.flatMap(it -> AlertUrl.parse(it.value()))
        .filter(it -> it.getPath().length() <= 1)
        .isPresent()) {
      context.add(
          fields.path(NTFY_URL),
          "the URL has no topic",
          "append the topic, as in https://ntfy.example.org/home");
    }
    return url.map(it -> new Ntfy(it, token));
  }

  private Optional<Webhook> webhook(MappingReader fields) {
    Optional<AlertUrl> url = fields.read(WEBHOOK_URL);
    Webhook.Format format = fields.read(FORMAT).orElse(Webhook.Format.JSON);
    Optional<SecretName> token = fields.read(WEBHOOK_TOKEN);
    if (format == Webhook.Format.SLACK && url.filter(it -> it.secret().isEmpty()).isPresent()) {
      context.add(
          fields.path(WEBHOOK_URL),
          "the URL of a Slack webhook is a credential",
          "store it with pcctl secret set slack_url, and use url: secret:slack_url");
    }
    return url.map(it -> new Webhook(it, format, token));
  }
}
