package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.AlertsSpec.Email;
import org.personalcontainers.core.spec.AlertsSpec.MinimumSeverity;
import org.personalcontainers.core.spec.AlertsSpec.Ntfy;
import org.personalcontainers.core.spec.AlertsSpec.Webhook;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SecretName;

/** Parses the {@code alerts} section. */
record AlertsParser(ParseContext context) {
  static final String EXAMPLE = "{ntfy: {url: https://ntfy.example.org/home}}";

  /** The error omits the value, which is probably the credential itself. */
  static final ScalarType<SecretName> SECRET =
      ScalarTypes.custom(
              "secret:NAME",
              text ->
                  AlertUrl.secretIn(text)
                      .orElseThrow(() ->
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

  /** Parses the {@code alerts.email} section. */
  private record AlertEmailParser(ParseContext context) {
    static final String EXAMPLE = "{to: me@example.org, server: smtp.example.org:587}";
    private static final Pattern HOST_AND_PORT =
        Pattern.compile("(?:[A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:]{2,45}]):([1-9][0-9]{0,4})");
    private static final ScalarType<EmailAddress> ADDRESS =
        ScalarTypes.custom("me@example.org", EmailAddress::new);

    static final SpecSection<Email> KEYS = new SpecSection<>();
    private static final SpecKey<EmailAddress> TO =
        new SpecKey<>(KEYS.collection("to", ValuePrinter.list(), Email::to), ADDRESS).required();
    private static final SpecKey<EmailAddress> FROM = KEYS.key("from", ADDRESS, Email::from);
    private static final SpecKey<String> SERVER =
        KEYS.key(
                "server",
                ScalarTypes.custom("smtp.example.org:587", AlertEmailParser::server),
                Email::server)
            .required();
    private static final SpecKey<Email.Tls> TLS =
        KEYS.key("tls", ScalarTypes.oneOf(Email.Tls.values()), Email::tls);
    private static final SpecKey<String> USER =
        KEYS.optionalKey("user", ScalarTypes.text("me@example.org"), Email::user);
    private static final SpecKey<SecretName> PASSWORD =
        KEYS.optionalKey("password", AlertsParser.SECRET, Email::password);

    Optional<Email> parse(MappingReader fields) {
      List<EmailAddress> to = recipients(fields);
      Optional<EmailAddress> from =
          fields.read(to.isEmpty() ? FROM : FROM.orDefault(to.getFirst(), "the first recipient"));
      Optional<String> server = fields.read(SERVER);
      Email.Tls usual =
          server.orElse("").endsWith(":465") ? Email.Tls.IMPLICIT : Email.Tls.STARTTLS;
      Email.Tls tls = fields.read(TLS.orDefault(usual, "usual for this port")).orElse(usual);
      Optional<String> user = fields.read(fields.has(PASSWORD) ? USER.required() : USER);
      Optional<SecretName> password =
          fields.read(fields.has(USER) ? PASSWORD.required() : PASSWORD);
      if (tls == Email.Tls.NONE && password.isPresent()) {
        context.add(
            fields.path(TLS),
            "the password would be sent unencrypted",
            "use tls: starttls, or remove user and password");
      }
      return from.flatMap(
          sender -> server.map(host -> new Email(to, sender, host, tls, user, password)));
    }

    private List<EmailAddress> recipients(MappingReader fields) {
      if (!(fields.node(TO.name()).orElse(null) instanceof YamlNode.Sequence list)) {
        return fields.read(TO).stream().toList();
      }
      KeyPath path = fields.path(TO);
      context.markExplicit(path);
      if (list.items().isEmpty()
          || !list.items().stream().allMatch(YamlNode.Scalar.class::isInstance)) {
        context.add(
            path, list.position(), "expected a list of email addresses", "use [me@example.org]");
      }
      List<EmailAddress> addresses = new ArrayList<>();
      for (int i = 0; i < list.items().size() && !context.isFull(); i++) {
        if (list.items().get(i) instanceof YamlNode.Scalar item) {
          MappingReader.parse(context, path.item(i), item, ADDRESS).ifPresent(addresses::add);
        }
      }
      return addresses;
    }

    private static String server(String text) {
      Matcher parts = HOST_AND_PORT.matcher(text);
      if (!parts.matches() || Integer.parseInt(parts.group(1)) > 65_535) {
        throw new InvalidValueException(
            "invalid SMTP server " + quoted(text),
            "use a host and a port, such as smtp.example.org:587");
      }
      return text;
    }
  }
}
