package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;

/** Adds the HTTPS routes of {@code --domain} to a file that has no labels for them. */
final class DomainRoutes {
  private static final String PORTS = "ports";
  private static final int MAX_ROUTES = 20;
  private static final Pattern ROUTE = Pattern.compile("([^=]+)(?:=([^:]+)(?::(.*))?)?");

  /** The end of a port in short syntax. Ranges and other protocols do not match. */
  private static final Pattern TCP_PORT =
      Pattern.compile("(?:(?:.*:)?([^:]*):)?([0-9]{1,5})(?:/tcp)?");

  /** SSH, mail, DNS, TLS, databases, brokers and caches. */
  private static final Set<String> NOT_HTTP =
      Set.of(
          "22", "25", "53", "110", "143", "443", "465", "587", "853", "993", "995", "1883", "2222",
          "3306", "5432", "5672", "6379", "8443", "8883", "11211", "27017");

  private final ComposeNode root;

  private record Target(String service, String port) {
    @Override
    public String toString() {
      return service + ":" + port;
    }
  }

  private DomainRoutes(YamlNode.Mapping document) {
    this.root = new ComposeNode(KeyPath.ROOT, document);
  }

  static YamlNode.Mapping apply(
      YamlNode.Mapping document, VariableValues values, ComposeDiagnostics diagnostics) {
    String routes = values.find(VariableName.DOMAINS).map(VariableValue::reveal).orElse("").strip();
    if (routes.isEmpty() || !diagnostics.problems().isEmpty()) {
      return document;
    }
    try {
      return new DomainRoutes(document)
          .add(document, routes, HostNameKeyTranslator.stackName(values));
    } catch (InvalidValueException invalid) {
      diagnostics.reject(
          KeyPath.ROOT.key("services"),
          document.at("services").orElse(document),
          invalid.problem(),
          invalid.remedy());
      return document;
    }
  }

  private YamlNode.Mapping add(YamlNode.Mapping document, String routes, String stack) {
    Map<Target, List<DomainName>> byTarget = new LinkedHashMap<>();
    Set<DomainName> seen = new HashSet<>();
    for (String route : routes.split("[,\\s]+", -1)) {
      Matcher parts = ROUTE.matcher(route);
      if (!parts.matches()) {
        throw new InvalidValueException(
            "invalid domain " + quoted(route), "use HOST, HOST=SERVICE or HOST=SERVICE:PORT");
      }
      DomainName host = new DomainName(parts.group(1));
      if (!seen.add(host) || seen.size() > MAX_ROUTES) {
        throw new InvalidValueException(
            "domain " + host + " is given twice, or is one too many",
            "give at most " + MAX_ROUTES + " different domains");
      }
      Target target =
          target(host, Optional.ofNullable(parts.group(2)), Optional.ofNullable(parts.group(3)));
      byTarget.computeIfAbsent(target, _ -> new ArrayList<>()).add(host);
    }
    YamlNode.Mapping result = document;
    for (var route : byTarget.entrySet()) {
      result = add(result, route.getKey(), route.getValue(), stack);
    }
    return result;
  }

  private YamlNode.Mapping add(
      YamlNode.Mapping document, Target target, List<DomainName> hosts, String stack) {
    ComposeNode service = root.descendant("services", target.service()).orElseThrow();
    if (ComposeLabels.of(service.descendant("deploy", "labels"))
        .containsKey(TraefikLabels.ENABLE)) {
      throw new InvalidValueException(
          "domain %s cannot be added to service %s, because the file routes it already"
              .formatted(hosts.getFirst(), target.service()),
          "change the route in the file, and pass --domain none");
    }
    String router = (stack + "-" + target.service() + "-" + target.port()).replace('.', '-');
    String rule =
        hosts.stream().map(host -> "Host(`" + host + "`)").collect(Collectors.joining(" || "));
    Map<String, String> labels = HostNameKeyTranslator.labels(router, rule, target.port());
    labels.put("traefik.http.routers." + router + ".service", router);
    return YamlTreeEdits.updateService(
        HostNameKeyTranslator.withRoute(document, target.service(), labels),
        target.service(),
        it -> withoutPublished(it, target.port()));
  }

  /** The route replaces the published port, and the ingress has ports 80 and 443. */
  private static YamlNode.Mapping withoutPublished(YamlNode.Mapping service, String routed) {
    List<YamlNode> kept =
        new ComposeNode(KeyPath.ROOT, service)
            .itemsAt(PORTS).stream()
                .filter(port ->
                    tcpPort(port)
                        .filter(it ->
                            it.group(2).equals(routed)
                                || "80".equals(it.group(1))
                                || "443".equals(it.group(1)))
                        .isEmpty())
                .map(ComposeNode::tree)
                .toList();
    return kept.isEmpty()
        ? YamlTreeEdits.without(service, PORTS)
        : LocalBindRewriter.withList(service, PORTS, kept);
  }

  /** Returns the published port as group 1, and the container's port as group 2. */
  private static Optional<Matcher> tcpPort(ComposeNode port) {
    String text =
        port.text()
            .orElseGet(() ->
                "%s:%s/%s"
                    .formatted(
                        port.textAt("published").orElse(""),
                        port.textAt("target").orElse(""),
                        port.textAt("protocol").orElse("tcp")));
    return Optional.of(text)
        .filter(it -> it.length() <= 100)
        .map(TCP_PORT::matcher)
        .filter(Matcher::matches);
  }

  private Target target(DomainName host, Optional<String> service, Optional<String> port) {
    List<String> names =
        root.child("services").stream()
            .flatMap(all -> all.entries().stream())
            .map(YamlNode.Entry::key)
            .toList();
    if (service.filter(name -> !names.contains(name)).isPresent()) {
      throw new InvalidValueException(
          "domain %s leads to service %s, which the file does not have"
              .formatted(host, quoted(service.get())),
          "use --domain %s=SERVICE with one of: %s; or pass --domain none"
              .formatted(host, String.join(", ", names)));
    }
    if (port.isPresent()) {
      return new Target(
          SharedNetworks.ownerOf(root, service.orElseThrow()),
          HostNameKeyTranslator.port(port.get()));
    }
    List<Target> choices =
        service.map(List::of).orElse(names).stream().flatMap(this::httpPorts).distinct().toList();
    if (choices.size() == 1) {
      return choices.getFirst();
    }
    throw choices.isEmpty()
        ? new InvalidValueException(
            "the file names no HTTP port to which domain " + host + " can lead",
            "give the container's port: --domain %s=%s:PORT"
                .formatted(host, service.orElse(names.size() == 1 ? names.getFirst() : "SERVICE")))
        : new InvalidValueException(
            "domain " + host + " can lead to several ports",
            choices.stream()
                .map(it -> "--domain " + host + "=" + it)
                .collect(Collectors.joining(", ", "use one of: ", "")));
  }

  private Stream<Target> httpPorts(String name) {
    ComposeNode service = root.descendant("services", name).orElseThrow();
    String owner = SharedNetworks.ownerOf(root, name);
    return Stream.concat(
            root.itemsAt("services", owner, PORTS).stream(), service.itemsAt("expose").stream())
        .flatMap(port -> tcpPort(port).stream())
        .map(port -> port.group(2))
        .filter(port -> !NOT_HTTP.contains(port))
        .map(port -> new Target(owner, port));
  }
}
