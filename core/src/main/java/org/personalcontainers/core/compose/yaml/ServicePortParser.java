package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.ServicePort.Mode;
import org.personalcontainers.core.compose.ServicePort.Protocol;
import org.personalcontainers.core.compose.ServicePort.Range;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.UnsupportedKeys;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SpellingSuggester;

/** Parses a service port in short or long syntax. */
record ServicePortParser(ComposeDiagnostics diagnostics) {
  private static final int MAX_LENGTH = 100;
  private static final Pattern SHORT =
      Pattern.compile(
          "(?:(?<address>\\[[0-9A-Fa-f:.]*\\]|[0-9.]*\\.[0-9.]*):)?"
              + "(?:(?<published>[0-9]*(?:-[0-9]+)?):)?"
              + "(?<target>[0-9]+(?:-[0-9]+)?)"
              + "(?:/(?<protocol>[A-Za-z]+))?");

  private static final Map<String, Protocol> PROTOCOLS =
      Map.of("tcp", Protocol.TCP, "udp", Protocol.UDP, "sctp", Protocol.SCTP);
  private static final Map<String, Mode> MODES = Map.of("ingress", Mode.INGRESS, "host", Mode.HOST);

  Optional<ServicePort> parse(ComposeNode node) {
    return node.tree() instanceof YamlNode.Scalar scalar
        ? diagnostics.parse(node.path(), scalar, ServicePortParser::parseShort)
        : parseLong(node);
  }

  private static ServicePort parseShort(String text) {
    Matcher matcher = SHORT.matcher(text);
    if (text.length() > MAX_LENGTH || !matcher.matches()) {
      throw new InvalidValueException(
          "invalid port " + quoted(text), "use PUBLISHED:TARGET, such as \"8080:80\"");
    }
    rejectHostAddress(matcher.group("address"));
    String protocol = matcher.group("protocol");
    ServicePort port =
        new ServicePort(
            Optional.ofNullable(matcher.group("published"))
                .filter(published -> !published.isEmpty())
                .map(ServicePortParser::range),
            range(matcher.group("target")),
            protocol == null ? Protocol.TCP : keyword(protocol, PROTOCOLS),
            Mode.INGRESS);
    rejectMismatchedRanges(port);
    return port;
  }

  private static void rejectHostAddress(String address) {
    boolean allAddresses = address == null || address.equals("0.0.0.0") || address.equals("[::]");
    if (!allAddresses) {
      throw new InvalidValueException(
          "cannot publish on %s only: %s"
              .formatted(quoted(address), UnsupportedKeys.HOST_ADDRESS.message()),
          UnsupportedKeys.HOST_ADDRESS.remedy());
    }
  }

  private static void rejectMismatchedRanges(ServicePort port) {
    int targets = port.target().count();
    boolean matching =
        port.published()
            .map(published -> targets == 1 || published.count() == targets)
            .orElse(true);
    if (!matching) {
      throw new InvalidValueException(
          "port ranges " + port.published().get() + " and " + port.target() + " differ in size",
          "use as many published ports as container ports");
    }
  }

  private static Range range(String text) {
    int hyphen = text.indexOf('-');
    return hyphen < 0
        ? new Range(number(text), number(text))
        : new Range(number(text.substring(0, hyphen)), number(text.substring(hyphen + 1)));
  }

  private static int number(String digits) {
    if (digits.length() > 5 || digits.isEmpty()) {
      throw new InvalidValueException(
          "invalid port " + quoted(digits), "use ports from 1 to 65535");
    }
    return Integer.parseInt(digits);
  }

  private static <T> T keyword(String text, Map<String, T> keywords) {
    T value = keywords.get(text.toLowerCase(Locale.ROOT));
    if (value == null) {
      throw new InvalidValueException(
          "unknown value " + quoted(text),
          SpellingSuggester.suggest(text, keywords.keySet())
              .map(SpellingSuggester::didYouMean)
              .orElse("use " + String.join(" or ", keywords.keySet().stream().sorted().toList())));
    }
    return value;
  }

  private Optional<ServicePort> parseLong(ComposeNode node) {
    Optional<Range> target = node.child("target").flatMap(this::parseRange);
    Optional<Range> published = node.child("published").flatMap(this::parseRange);
    Optional<Protocol> protocol =
        node.child("protocol").flatMap(child -> parseKeyword(child, PROTOCOLS));
    Optional<Mode> mode = node.child("mode").flatMap(child -> parseKeyword(child, MODES));
    if (node.child("target").isEmpty()) {
      diagnostics.reject(node, "target is missing", "add the container port, such as target: 80");
    }
    return target.map(port ->
        new ServicePort(published, port, protocol.orElse(Protocol.TCP), mode.orElse(Mode.INGRESS)));
  }

  private Optional<Range> parseRange(ComposeNode node) {
    return diagnostics.parse(node, ServicePortParser::range);
  }

  private <T> Optional<T> parseKeyword(ComposeNode node, Map<String, T> keywords) {
    return diagnostics.parse(node, text -> keyword(text, keywords));
  }
}
