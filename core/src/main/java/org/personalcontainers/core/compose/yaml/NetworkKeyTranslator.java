package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.UnsupportedKeys;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.validation.ComposeReferenceCheck;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;

/**
 * Replaces the network settings of docker compose that swarm ignores: {@code container_name} and
 * {@code links} become aliases, {@code network_mode: host} becomes the host network, and ports on a
 * loopback address are not published.
 */
final class NetworkKeyTranslator {
  private static final String NETWORKS = "networks";
  private static final String PORTS = "ports";
  private static final String HOST = "host";
  private static final String HOST_IP = "host_ip";
  private static final String MODE = "network_mode";
  private static final String CONTAINER_NAME = "container_name";
  private static final Pattern LOOPBACK = Pattern.compile("(127\\.[0-9.]+|\\[?::1]?)(:.*)?");

  /** Aliases are copied to every network of a service, so their number is limited. */
  private static final int MAX_ALIASES = 10;

  private final ComposeDiagnostics diagnostics;
  private final ComposeNode root;
  private final Map<KeyPath, Set<String>> aliases = new HashMap<>();

  NetworkKeyTranslator(ComposeDiagnostics diagnostics, Mapping document) {
    this.diagnostics = diagnostics;
    this.root = new ComposeNode(KeyPath.ROOT, document);
  }

  Mapping translate() {
    List<ComposeNode> services = root.children("services");
    services.forEach(this::collectAliases);
    Mapping document = YamlTreeEdits.mapServices((Mapping) root.tree(), this::translate);
    return services.stream().anyMatch(NetworkKeyTranslator::isOnHost)
        ? YamlTreeEdits.update(document, NETWORKS, NetworkKeyTranslator::withHostNetwork)
        : document;
  }

  private void collectAliases(ComposeNode service) {
    service
        .child(CONTAINER_NAME)
        .ifPresent(name -> addAlias(name, service.path(), name.text().orElse("")));
    for (ComposeNode link : service.itemsAt("links")) {
      String[] parts = link.text().orElse("").split(":", 2);
      addAlias(link, KeyPath.ROOT.key("services").key(parts[0]), parts[parts.length - 1]);
    }
  }

  private void addAlias(ComposeNode source, KeyPath service, String alias) {
    if (alias.isEmpty() || alias.equals(service.last())) {
      return;
    }
    Set<String> names = aliases.computeIfAbsent(service, _ -> new LinkedHashSet<>());
    if (names.size() < MAX_ALIASES) {
      names.add(alias);
    } else if (!names.contains(alias)) {
      diagnostics.reject(
          source,
          "a service can be linked under at most " + MAX_ALIASES + " names",
          "use the service name");
    }
  }

  private Mapping translate(ComposeNode node, Mapping service) {
    Mapping rest = YamlTreeEdits.without(YamlTreeEdits.without(service, CONTAINER_NAME), "links");
    if (SharedNetworks.joins(node)) {
      return rest;
    }
    return isOnHost(node)
        ? onHostNetwork(node, rest)
        : withAliases(node, withoutLocalPorts(node, rest));
  }

  private static boolean isOnHost(ComposeNode service) {
    return service.textAt(MODE).equals(Optional.of(HOST));
  }

  private Mapping onHostNetwork(ComposeNode node, Mapping service) {
    Mapping result = YamlTreeEdits.without(service, MODE);
    for (String key : List.of(PORTS, NETWORKS)) {
      diagnostics.warnAtKey(node, key, key + " has no effect with network_mode: host", "remove it");
      result = YamlTreeEdits.without(result, key);
    }
    return YamlTreeEdits.withItem(result, NETWORKS, HOST);
  }

  static Mapping withHostNetwork(Mapping networks) {
    SourcePosition position = networks.position();
    Mapping named = YamlTreeEdits.withDefault(YamlTreeEdits.empty(position), "name", HOST);
    YamlNode external = new YamlNode.Scalar(position, "true", YamlNode.Style.PLAIN);
    return YamlTreeEdits.with(networks, HOST, YamlTreeEdits.with(named, "external", external));
  }

  private Mapping withAliases(ComposeNode node, Mapping service) {
    Set<String> names = aliases.getOrDefault(node.path(), Set.of());
    if (names.isEmpty()) {
      return service;
    }
    Map<String, Entry> attachments = attachments(node);
    attachments.replaceAll((key, entry) -> {
      if (!(entry.value() instanceof Mapping options) || isPredefined(key)) {
        return entry;
      }
      Mapping result = options;
      for (String name : names) {
        result = YamlTreeEdits.withItem(result, "aliases", name);
      }
      return new Entry(key, entry.position(), result);
    });
    return YamlTreeEdits.with(
        service, NETWORKS, new Mapping(service.position(), attachments, Extent.COMPLETE));
  }

  /** Returns the networks of a service in mapping syntax. */
  private static Map<String, Entry> attachments(ComposeNode service) {
    SourcePosition position = service.tree().position();
    YamlNode networks =
        service.child(NETWORKS).map(ComposeNode::tree).orElse(YamlTreeEdits.empty(position));
    Map<String, Entry> attachments =
        switch (networks) {
          case YamlNode.Sequence names -> YamlTreeEdits.emptyEntries(names);
          case Mapping mapping -> new LinkedHashMap<>(mapping.byKey());
          case YamlNode.Scalar _, YamlNode.Invalid _ -> new LinkedHashMap<>();
        };
    if (attachments.isEmpty()) {
      String key = ComposeReferenceCheck.DEFAULT_NETWORK;
      attachments.put(key, new Entry(key, position, YamlTreeEdits.empty(position)));
    }
    return attachments;
  }

  /** Docker rejects aliases in its predefined networks. */
  private boolean isPredefined(String key) {
    return root.descendant(NETWORKS, key)
        .flatMap(network -> ExternalReferences.externalName(network, key))
        .filter(ExternalReferences.PREDEFINED_NETWORKS::contains)
        .isPresent();
  }

  private Mapping withoutLocalPorts(ComposeNode node, Mapping service) {
    Optional<ComposeNode> ports = node.child(PORTS);
    if (ports.isEmpty()) {
      return service;
    }
    List<YamlNode> published = new ArrayList<>();
    for (ComposeNode port : ports.get().items()) {
      if (LOOPBACK.matcher(port.child(HOST_IP).orElse(port).text().orElse("")).matches()) {
        diagnostics.warn(
            port,
            "the port is not published, because swarm cannot limit it to localhost",
            "other services can still reach it; to publish it on all addresses, remove the IP"
                + " address");
      } else {
        published.add(withoutHostIp(port));
      }
    }
    SourcePosition position = ports.get().tree().position();
    return YamlTreeEdits.with(
        service, PORTS, new YamlNode.Sequence(position, published, Extent.COMPLETE));
  }

  private YamlNode withoutHostIp(ComposeNode port) {
    port.child(HOST_IP)
        .filter(address -> !address.hasText("0.0.0.0") && !address.hasText("::"))
        .ifPresent(address ->
            diagnostics.reject(
                address,
                UnsupportedKeys.HOST_ADDRESS.message(),
                UnsupportedKeys.HOST_ADDRESS.remedy()));
    return port.tree() instanceof Mapping mapping
        ? YamlTreeEdits.without(mapping, HOST_IP)
        : port.tree();
  }
}
