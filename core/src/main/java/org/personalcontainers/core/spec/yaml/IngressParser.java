package org.personalcontainers.core.spec.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.personalcontainers.core.spec.DnsSpec;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.IngressSpec.Acme;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.spec.IngressSpec.NodeSelection;
import org.personalcontainers.core.spec.IngressSpec.Ui;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlScalars;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.AlertUrl;
import org.personalcontainers.core.value.CaCertificate;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SpellingSuggester;
import org.personalcontainers.core.value.Subnet;

/** Parses the {@code ingress} section. */
record IngressParser(
    ParseContext context, PartialNodeSpecs nodes, List<PartialNetworkSpec> networks) {
  private static final String LETS_ENCRYPT = "letsencrypt";
  private static final String LETS_ENCRYPT_STAGING = "letsencrypt-staging";
  private static final int MAX_URL_LENGTH = 500;

  static final SpecSection<IngressSpec> KEYS = new SpecSection<>();

  private static final SpecKey<DomainName> DOMAIN =
      KEYS.optionalKey(
          "domain", ScalarTypes.custom("example.org", IngressParser::domain), IngressSpec::domain);
  private static final SpecKey<EmailAddress> EMAIL =
      KEYS.optionalKey(
          "email", ScalarTypes.custom("me@example.org", EmailAddress::new), IngressSpec::email);
  private static final SpecKey<NodeSelection> NODES =
      KEYS.key(
              "nodes",
              ScalarTypes.custom("all", IngressParser::all).printedAs(IngressParser::formatNodes),
              IngressSpec::nodes)
          .orDefault(IngressSpec.DEFAULT.nodes(), "every node accepts requests");
  private static final SpecKey<IpAddress> VIP =
      KEYS.optionalKey("vip", ScalarTypes.custom("192.168.1.10", IpAddress::new), IngressSpec::vip);
  private static final SpecKey<Acme> ACME =
      KEYS.key(
              "acme",
              ScalarTypes.custom(LETS_ENCRYPT, IngressParser::acme)
                  .printedAs(IngressParser::formatAcme),
              IngressSpec::acme)
          .orDefault(IngressSpec.DEFAULT.acme(), "free and trusted by all browsers");
  private static final SpecKey<CaCertificate> CA =
      KEYS.optionalKey(
          "ca",
          ScalarTypes.custom("| followed by the PEM certificate", CaCertificate::new),
          IngressSpec::ca);
  static final SpecKey<Challenge> CHALLENGE =
      KEYS.key("challenge", ScalarTypes.oneOf(Challenge.values()), IngressSpec::challenge)
          .orDefault(IngressSpec.DEFAULT.challenge(), "requires only port 80");
  static final String ZONES =
      KEYS.optionalCollection(
          "zones", IngressZonesParser.KEYS.byName(), spec -> spec.dns().map(DnsSpec::zones));
  static final String WILDCARDS =
      KEYS.optionalCollection(
          "wildcards", ValuePrinter.list(), spec -> spec.dns().map(DnsSpec::wildcards));

  private static final SpecSection.Nested DYNAMIC_DNS =
      KEYS.optionalSection(
          "dynamic_dns", DynamicDnsParser.KEYS, IngressSpec::dynamicDns, "{enabled: true}");
  private static final SpecSection.Nested INTERNAL =
      KEYS.optionalSection(
          "internal", InternalIngressParser.KEYS, IngressSpec::internal, "{address: 192.168.1.11}");
  private static final SpecKey<Ui> UI =
      KEYS.key("ui", ScalarTypes.oneOf(Ui.values()), IngressSpec::ui)
          .orDefault(IngressSpec.DEFAULT.ui(), "the web UI is only on port 7670");

  /** An invalid value is recorded as a problem and leaves the default in place. */
  IngressSpec parse(MappingReader fields) {
    IngressSpec.Builder spec = IngressSpec.DEFAULT.toBuilder();
    Optional<DomainName> domain = fields.read(DOMAIN);
    spec.domain(domain);
    spec.email(fields.read(EMAIL));
    ingressNodes(fields).ifPresent(spec::nodes);
    Optional<IpAddress> vip = fields.read(VIP);
    spec.vip(vip);
    vip.flatMap(this::vipProblem)
        .ifPresent(problem ->
            context.add(fields.path(VIP), vip.get() + " " + problem, FloatingAddress.REMEDY));
    fields.read(ACME).ifPresent(spec::acme);
    Optional<Challenge> challenge = fields.read(CHALLENGE);
    challenge.ifPresent(spec::challenge);
    spec.ca(fields.read(CA));
    Optional<DnsSpec> dns = new IngressZonesParser(context, fields).parse(challenge);
    spec.dns(dns);
    spec.dynamicDns(
        fields.readIfPresent(DYNAMIC_DNS).map(it -> new DynamicDnsParser(context, it).parse(dns)));
    spec.internal(fields.readIfPresent(INTERNAL).flatMap(InternalIngressParser::parse));
    fields.read(UI).filter(ui -> ui != Ui.OFF && canServe(ui, domain, fields)).ifPresent(spec::ui);
    return spec.build();
  }

  private Optional<String> vipProblem(IpAddress vip) {
    if (!vip.isIpv4()) {
      return Optional.of("is not an IPv4 address");
    }
    for (PartialNetworkSpec network : networks) {
      if (network instanceof PartialNetworkSpec.Macvlan lan
          && (lan.pool().filter(pool -> pool.contains(vip)).isPresent()
              || lan.addresses().containsValue(vip))) {
        return Optional.of("is reserved for the containers of " + lan.path());
      }
    }
    return nodes.nodes().stream()
        .filter(node -> node.address().equals(Optional.of(vip)))
        .findFirst()
        .map(node -> "is the address of " + node.path());
  }

  private boolean canServe(Ui ui, Optional<DomainName> domain, MappingReader fields) {
    KeyPath path = fields.path(UI);
    if (!fields.has(DOMAIN)) {
      context.add(
          path,
          "the web UI is served at cluster.DOMAIN, but ingress.domain is not set",
          "add it like this: domain: example.org");
    } else if (domain.filter(base -> !isDomain(IngressSpec.UI_PREFIX + base)).isPresent()) {
      context.add(path, "the name cluster.DOMAIN is too long", "use a shorter ingress.domain");
    } else if (ui == Ui.INTERNAL && !fields.has(INTERNAL.name())) {
      context.add(
          path,
          "there is no internal entry point, because ingress.internal is not set",
          "add it like this: internal: " + INTERNAL.example());
    } else {
      return true;
    }
    return false;
  }

  private Optional<NodeSelection> ingressNodes(MappingReader fields) {
    return fields.node(NODES.name()).orElse(null) instanceof YamlNode.Sequence list
        ? listed(fields.path(NODES), list)
        : fields.read(NODES);
  }

  private static String formatNodes(NodeSelection nodes) {
    return switch (nodes) {
      case NodeSelection.All _ -> "all";
      case NodeSelection.Listed listed -> ScalarTypes.formatList(listed.nodes());
    };
  }

  private static NodeSelection all(String text) {
    if (!text.equals("all")) {
      throw new InvalidValueException(
          "expected all or a list of nodes, found " + quoted(text),
          "use all, or " + NodeListParser.bracketed(text));
    }
    return new NodeSelection.All();
  }

  private Optional<NodeSelection> listed(KeyPath path, YamlNode.Sequence list) {
    context.markExplicit(path);
    if (list.items().isEmpty() && list.extent() == YamlNode.Extent.COMPLETE) {
      context.add(
          path,
          list.position(),
          "the list of ingress nodes is empty",
          "list at least one node, or use nodes: all");
    }
    return new NodeListParser(context, nodes)
        .parse(path, list)
        .map((List<NodeName> names) -> new NodeSelection.Listed(new TreeSet<>(names)));
  }

  private static DomainName domain(String text) {
    if (text.startsWith("*.") && isDomain(text.substring(2))) {
      throw new InvalidValueException(
          "expected a plain domain, found wildcard " + quoted(text),
          "use %s; for a wildcard certificate, also add wildcards: [%s]"
              .formatted(text.substring(2), text.substring(2)));
    }
    String lower = text.toLowerCase(Locale.ROOT);
    if (!lower.equals(text) && isDomain(lower)) {
      throw new InvalidValueException(quoted(text) + " contains uppercase letters", "use " + lower);
    }
    return new DomainName(text);
  }

  private static boolean isDomain(String text) {
    try {
      new DomainName(text);
      return true;
    } catch (InvalidValueException invalid) {
      return false;
    }
  }

  private static Acme acme(String text) {
    return switch (text) {
      case LETS_ENCRYPT -> new Acme.LetsEncrypt();
      case LETS_ENCRYPT_STAGING -> new Acme.LetsEncryptStaging();
      default -> new Acme.Directory(directory(text));
    };
  }

  private static String formatAcme(Acme acme) {
    return switch (acme) {
      case Acme.LetsEncrypt _ -> LETS_ENCRYPT;
      case Acme.LetsEncryptStaging _ -> LETS_ENCRYPT_STAGING;
      case Acme.Directory directory -> YamlScalars.format(directory.url().toString());
    };
  }

  private static URI directory(String text) {
    try {
      URI url = new URI(text);
      if ("https".equals(url.getScheme())
          && url.getHost() != null
          && text.length() <= MAX_URL_LENGTH) {
        return url;
      }
    } catch (URISyntaxException e) {
      // Falls through to the same error as for a URI that is not HTTPS.
    }
    List<String> keywords = List.of(LETS_ENCRYPT, LETS_ENCRYPT_STAGING);
    throw new InvalidValueException(
        "invalid ACME server " + quoted(text),
        SpellingSuggester.suggest(text, keywords)
            .map(SpellingSuggester::didYouMean)
            .orElse(
                "use "
                    + String.join(", ", keywords)
                    + " or the https:// URL of an ACME directory"));
  }

  /** Parses {@code ingress.dynamic_dns}. */
  private record DynamicDnsParser(ParseContext context, MappingReader fields) {
    static final SpecSection<DynamicDnsSpec> KEYS = new SpecSection<>();
    private static final SpecKey<Boolean> ENABLED =
        KEYS.key("enabled", ScalarTypes.bool(), DynamicDnsSpec::enabled)
            .orDefault(true, "the records follow the public address");
    private static final SpecKey<DynamicDnsSpec.Address> ADDRESS =
        KEYS.key(
                "address",
                ScalarTypes.oneOf(DynamicDnsSpec.Address.values()),
                DynamicDnsSpec::address)
            .orDefault(DynamicDnsSpec.Address.PUBLIC, "the records point to the router");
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
              list(LOOKUP, "https://ip.example.org", DynamicDnsParser::url),
              fields.read(ADDRESS).orElse(DynamicDnsSpec.Address.PUBLIC));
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
          .orElseThrow(() ->
              new InvalidValueException(
                  name + " is in no known DNS zone", "add its zone to ingress.zones"));
    }

    private static URI url(String text) {
      return AlertUrl.parse(text)
          .orElseThrow(() ->
              new InvalidValueException("invalid URL", "use a URL that starts with https://"));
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
          MappingReader.parse(
                  context, fields.path(key), scalar, ScalarTypes.custom(example, parser))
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

  /** Parses the {@code ingress.internal} section. */
  private static final class InternalIngressParser {
    static final SpecSection<InternalIngress> KEYS = new SpecSection<>();

    private static final SpecKey<Subnet> ADDRESS =
        KEYS.key(
                "address",
                ScalarTypes.custom("192.168.1.11", InternalIngress::parseAddresses)
                    .printedAs(addresses -> YamlScalars.format(InternalIngress.format(addresses))),
                InternalIngress::addresses)
            .required();

    private static final SpecKey<Integer> PORT =
        KEYS.key(
                "port",
                ScalarTypes.custom("8443", InternalIngressParser::port).printedAs(String::valueOf),
                InternalIngress::port)
            .orDefault(InternalIngress.CONTAINER_PORT, "the public ingress uses 443");

    private static final SpecKey<Challenge> CHALLENGE =
        KEYS.key("challenge", ScalarTypes.oneOf(Challenge.values()), InternalIngress::challenge)
            .orDefault(Challenge.DNS, "internal names need no public address");

    static Optional<InternalIngress> parse(MappingReader fields) {
      Optional<Subnet> addresses = fields.read(ADDRESS);
      Optional<Integer> port = fields.read(PORT);
      Optional<Challenge> challenge = fields.read(CHALLENGE);
      return addresses.isPresent() && port.isPresent() && challenge.isPresent()
          ? Optional.of(new InternalIngress(addresses.get(), port.get(), challenge.get()))
          : Optional.empty();
    }

    private static int port(String text) {
      if (!text.matches("[1-9][0-9]{0,8}")) {
        throw new InvalidValueException(
            "invalid port " + InvalidValueException.quoted(text), "use a port from 1 to 65535");
      }
      return InternalIngress.checkPort(Integer.parseInt(text));
    }
  }
}
