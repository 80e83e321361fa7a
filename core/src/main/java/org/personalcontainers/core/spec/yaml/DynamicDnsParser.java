package org.personalcontainers.core.spec.yaml;

import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.spec.AlertUrl;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;

/** Parses {@code ingress.dynamic_dns}. */
record DynamicDnsParser(ParseContext context, MappingReader fields) {
  static final SpecSection<DynamicDnsSpec> KEYS = new SpecSection<>();
  private static final SpecKey<Boolean> ENABLED =
      KEYS.key("enabled", ScalarTypes.bool(), DynamicDnsSpec::enabled)
          .orDefault(true, "the records follow the public address");
  private static final String ADOPT =
      KEYS.optionalCollection(
          "adopt",
          ValuePrinter.list(),
          spec -> Optional.of(spec.adopt()).filter(it -> !it.isEmpty()));
  private static final SpecKey<SecretName> URL =
      KEYS.optionalKey(
          "url_secret", ScalarTypes.name("ddns_url", SecretName::new), DynamicDnsSpec::urlSecret);
  private static final String LOOKUP =
      KEYS.optionalCollection(
          "lookup",
          ValuePrinter.list(),
          spec -> Optional.of(spec.lookup()).filter(it -> !it.isEmpty()));

  DynamicDnsSpec parse(Optional<DnsSpec> dns) {
    DynamicDnsSpec spec =
        new DynamicDnsSpec(
            fields.read(ENABLED).orElse(true),
            list(ADOPT, "example.org", text -> inZone(new DomainName(text), dns)),
            fields.read(URL),
            list(LOOKUP, "https://ip.example.org", DynamicDnsParser::url));
    if (spec.enabled() && dns.isEmpty() && !fields.has(URL)) {
      context.add(
          fields.path(ENABLED),
          "dynamic DNS has no provider",
          "add ingress.zones, or url_secret with the name of a secret that contains an update URL");
    }
    return spec;
  }

  private static DomainName inZone(DomainName name, Optional<DnsSpec> dns) {
    return dns.flatMap(it -> it.zoneOf(name))
        .map(_ -> name)
        .orElseThrow(
            () ->
                new InvalidValueException(
                    name + " is in no known DNS zone", "add its zone to ingress.zones"));
  }

  private static URI url(String text) {
    return AlertUrl.parse(text)
        .orElseThrow(
            () -> new InvalidValueException("invalid URL", "use a URL that starts with https://"));
  }

  private <T> List<T> list(String key, String example, Function<String, T> parser) {
    fields.recordOrigin(key);
    List<T> values = new ArrayList<>();
    for (YamlNode item :
        fields
            .node(key)
            .map(node -> node instanceof YamlNode.Sequence list ? list.items() : List.of(node))
            .orElse(List.of())) {
      context.markExplicit(fields.path(key));
      if (item instanceof YamlNode.Scalar scalar) {
        MappingReader.parse(context, fields.path(key), scalar, ScalarTypes.custom(example, parser))
            .ifPresent(values::add);
      } else {
        context.add(
            fields.path(key),
            item.position(),
            "expected text, found " + YamlValueDescriptions.describe(item),
            "use a list such as [" + example + "]");
      }
    }
    return values.stream().distinct().toList();
  }
}
