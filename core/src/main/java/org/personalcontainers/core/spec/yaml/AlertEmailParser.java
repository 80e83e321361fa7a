package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.spec.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.spec.AlertsSpec.Email;
import org.personalcontainers.core.spec.EmailAddress;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Parses the {@code alerts.email} section. */
record AlertEmailParser(ParseContext context) {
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
    Email.Tls usual = server.orElse("").endsWith(":465") ? Email.Tls.IMPLICIT : Email.Tls.STARTTLS;
    Email.Tls tls = fields.read(TLS.orDefault(usual, "usual for this port")).orElse(usual);
    Optional<String> user = fields.read(fields.has(PASSWORD) ? USER.required() : USER);
    Optional<SecretName> password = fields.read(fields.has(USER) ? PASSWORD.required() : PASSWORD);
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
