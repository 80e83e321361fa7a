package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DnsZone;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.spec.TsigAlgorithm;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.TsigKeyName;

/** Parses {@code ingress.zones} and {@code ingress.wildcards}. */
record IngressZonesParser(ParseContext context, MappingReader ingress) {
  static final SpecSection<DnsZone> KEYS = new SpecSection<>();

  private static final SpecKey<Provider> PROVIDER =
      KEYS.key("provider", ScalarTypes.oneOf(Provider.values()), IngressZonesParser::providerOf)
          .required();
  private static final SpecKey<SecretName> SECRET =
      KEYS.key("secret", ScalarTypes.name("dns_token", SecretName::new), DnsZone::secret)
          .required();
  private static final SpecKey<IpAddress> SERVER =
      KEYS.optionalKey(
              "server",
              ScalarTypes.custom("192.168.1.5", IpAddress::new),
              ifRfc2136(DnsProvider.Rfc2136::server))
          .required();
  private static final SpecKey<TsigKeyName> KEY =
      KEYS.optionalKey(
              "key",
              ScalarTypes.name("acme", TsigKeyName::new),
              ifRfc2136(DnsProvider.Rfc2136::key))
          .required();
  private static final SpecKey<TsigAlgorithm> ALGORITHM =
      KEYS.optionalKey(
              "algorithm",
              ScalarTypes.oneOf(
                  YamlKeywords.of(TsigAlgorithm.values(), TsigAlgorithm::algorithmName)),
              ifRfc2136(DnsProvider.Rfc2136::algorithm))
          .orDefault(TsigAlgorithm.HMAC_SHA256, "supported by all name servers");

  private static final List<String> RFC2136_KEYS =
      List.of(SERVER.name(), KEY.name(), ALGORITHM.name());
  private static final String EXAMPLE = "{provider: cloudflare, secret: dns_token}";
  private static final String WILDCARD_PREFIX = "*.";

  private static final ScalarType<DomainName> WILDCARD =
      ScalarTypes.custom("example.org", IngressZonesParser::wildcard);

  private enum Provider {
    RFC2136,
    CLOUDFLARE,
    DIGITALOCEAN,
    DUCKDNS
  }

  private static Provider providerOf(DnsZone zone) {
    return switch (zone.provider()) {
      case DnsProvider.Rfc2136 _ -> Provider.RFC2136;
      case DnsProvider.Cloudflare _ -> Provider.CLOUDFLARE;
      case DnsProvider.DigitalOcean _ -> Provider.DIGITALOCEAN;
      case DnsProvider.DuckDns _ -> Provider.DUCKDNS;
    };
  }

  private static <T> Function<DnsZone, Optional<T>> ifRfc2136(
      Function<DnsProvider.Rfc2136, T> getter) {
    return zone ->
        zone.provider() instanceof DnsProvider.Rfc2136 server
            ? Optional.of(getter.apply(server))
            : Optional.empty();
  }

  /** Returns empty if neither key is set. */
  Optional<DnsSpec> parse(Optional<Challenge> challenge) {
    SortedMap<DomainName, DnsZone> zones = zones();
    DnsSpec dns = new DnsSpec(zones, wildcards());
    if (ingress.has(IngressParser.ZONES)) {
      dns.wildcards().forEach(domain -> requireZone(dns, domain));
    } else if (!dns.wildcards().isEmpty()) {
      rejectWithoutZones(
          IngressParser.WILDCARDS,
          "wildcard certificates require the DNS challenge, but ingress.zones is missing");
    } else if (challenge.equals(Optional.of(Challenge.DNS))) {
      rejectWithoutZones(
          IngressParser.CHALLENGE.name(),
          "the DNS challenge requires at least one DNS zone under ingress.zones");
    }
    boolean isEmpty = dns.zones().isEmpty() && dns.wildcards().isEmpty();
    return isEmpty ? Optional.empty() : Optional.of(dns);
  }

  private void rejectWithoutZones(String key, String message) {
    context.add(ingress.path(key), message, "add zones: {example.org: " + EXAMPLE + "}");
  }

  private SortedMap<DomainName, DnsZone> zones() {
    SortedMap<DomainName, DnsZone> zones = new TreeMap<>();
    Optional<YamlNode.Mapping> mapping =
        ingress.mapping(IngressParser.ZONES, "zones: {example.org: " + EXAMPLE + "}");
    for (Entry entry : mapping.map(YamlNode.Mapping::entries).orElse(List.of())) {
      KeyPath path = ingress.path(IngressParser.ZONES).key(entry.key());
      Optional<DomainName> name = NamedEntries.key(context, path, entry, DomainName::new);
      Optional<DnsZone> zone =
          MappingReader.mapping(context, path, entry.value(), entry.key() + ": " + EXAMPLE)
              .map(keys -> new MappingReader(context, path, keys, KEYS.names()))
              .flatMap(this::zone);
      name.ifPresent(domain -> zone.ifPresent(parsed -> zones.put(domain, parsed)));
    }
    return zones;
  }

  private Optional<DnsZone> zone(MappingReader fields) {
    Optional<DnsProvider> dnsProvider =
        fields.read(PROVIDER).flatMap(provider -> provider(provider, fields));
    Optional<SecretName> secret = fields.read(SECRET);
    return dnsProvider.flatMap(value -> secret.map(name -> new DnsZone(value, name)));
  }

  private Optional<DnsProvider> provider(Provider provider, MappingReader fields) {
    return switch (provider) {
      case RFC2136 -> server(fields);
      case CLOUDFLARE -> apiProvider(provider, new DnsProvider.Cloudflare(), fields);
      case DIGITALOCEAN -> apiProvider(provider, new DnsProvider.DigitalOcean(), fields);
      case DUCKDNS -> apiProvider(provider, new DnsProvider.DuckDns(), fields);
    };
  }

  private static Optional<DnsProvider> server(MappingReader fields) {
    Optional<IpAddress> server = fields.read(SERVER);
    Optional<TsigKeyName> key = fields.read(KEY);
    Optional<TsigAlgorithm> algorithm = fields.read(ALGORITHM);
    return server.flatMap(address ->
        key.flatMap(keyName ->
            algorithm.map(
                tsigAlgorithm -> new DnsProvider.Rfc2136(address, keyName, tsigAlgorithm))));
  }

  private Optional<DnsProvider> apiProvider(
      Provider provider, DnsProvider dnsProvider, MappingReader fields) {
    for (String key : RFC2136_KEYS) {
      if (fields.node(key).isPresent()) {
        context.add(
            fields.path(key),
            key + " requires provider: rfc2136, but this zone uses " + YamlKeywords.of(provider),
            "remove it, or use provider: rfc2136");
      }
    }
    return Optional.of(dnsProvider);
  }

  private SortedSet<DomainName> wildcards() {
    SortedSet<DomainName> domains = new TreeSet<>();
    KeyPath path = ingress.path(IngressParser.WILDCARDS);
    ingress.recordOrigin(IngressParser.WILDCARDS);
    switch (ingress.node(IngressParser.WILDCARDS).orElse(null)) {
      case YamlNode.Sequence list -> {
        context.markExplicit(path);
        for (int i = 0; i < list.items().size() && !context.isFull(); i++) {
          wildcard(path.item(i), list.items().get(i)).ifPresent(domains::add);
        }
      }
      case YamlNode.Invalid invalid -> {}
      case null -> {}
      case YamlNode other ->
          context.add(
              path,
              other.position(),
              "expected a list of domains, found " + YamlValueDescriptions.describe(other),
              "use a list such as wildcards: [example.org]");
    }
    return domains;
  }

  private Optional<DomainName> wildcard(KeyPath path, YamlNode item) {
    if (item instanceof YamlNode.Scalar scalar && !YamlValueDescriptions.isNull(item)) {
      return MappingReader.parse(context, path, scalar, WILDCARD);
    }
    if (!(item instanceof YamlNode.Invalid)) {
      context.add(
          path,
          item.position(),
          "expected a domain name, found " + YamlValueDescriptions.describe(item),
          "use a name such as example.org");
    }
    return Optional.empty();
  }

  private static DomainName wildcard(String text) {
    if (text.startsWith(WILDCARD_PREFIX)) {
      DomainName domain = new DomainName(text.substring(WILDCARD_PREFIX.length()));
      throw new InvalidValueException(
          quoted(text) + " must not include the asterisk",
          "use " + domain + " to get a certificate for " + text);
    }
    return new DomainName(text);
  }

  private void requireZone(DnsSpec dns, DomainName domain) {
    if (dns.zoneOf(domain).isEmpty()) {
      context.add(
          ingress.path(IngressParser.WILDCARDS),
          "no DNS zone in ingress.zones contains " + domain,
          "add its zone under zones, for example " + domain + ": " + EXAMPLE);
    }
  }
}
