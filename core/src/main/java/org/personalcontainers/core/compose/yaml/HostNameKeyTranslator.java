package org.personalcontainers.core.compose.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.ValueSchema.ScalarType;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Translates the top-level keys {@code x-external-host-names} and {@code x-container-port} to
 * Traefik labels and the ingress network. Labels that the service already has take precedence.
 *
 * @param source the file before normalization, which drops the keys
 */
record HostNameKeyTranslator(
    ComposeNormalizer normalizer, ComposeDiagnostics diagnostics, YamlNode.Mapping source) {
  private static final String HOST_NAMES = "x-external-host-names";
  private static final String PORT = "x-container-port";
  private static final String SERVICE = "application";
  private static final String NETWORKS = "networks";

  YamlNode.Mapping translate(YamlNode.Mapping document, VariableValues values) {
    Optional<ComposeNode> names = read(HOST_NAMES, new ValueSchema.ListOf(ScalarType.TEXT));
    String rule =
        names.map(ComposeNode::items).orElse(List.of()).stream()
            .flatMap(item -> diagnostics.parse(item, DomainName::new).stream())
            .map(name -> "Host(`" + name + "`)")
            .collect(Collectors.joining(" || "));
    List<ComposeNode> services = new ComposeNode(KeyPath.ROOT, document).children("services");
    if (rule.isEmpty() || services.isEmpty()) {
      return document;
    }
    String target = services.size() == 1 ? services.getFirst().path().last() : SERVICE;
    if (services.stream().noneMatch(service -> service.path().last().equals(target))) {
      diagnostics.reject(
          names.orElseThrow().path(),
          names.orElseThrow().tree(),
          "the file has several services, and none is named " + SERVICE,
          "give that name to the service that receives the requests");
      return document;
    }
    String port =
        read(PORT, ScalarType.TEXT)
            .flatMap(it -> diagnostics.parse(it, HostNameKeyTranslator::port))
            .orElse("80");
    String owner = SharedNetworks.ownerOf(new ComposeNode(KeyPath.ROOT, document), target);
    return withRoute(document, owner, labels(stackName(values), rule, port));
  }

  static String stackName(VariableValues values) {
    return values.find(new VariableName("PCCTL_STACK")).map(VariableValue::reveal).orElse(SERVICE);
  }

  static Map<String, String> labels(String router, String rule, String port) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put(TraefikLabels.ENABLE, "true");
    labels.put("traefik.http.routers." + router + ".rule", rule);
    // A container that has just started or stopped can be unreachable for a moment.
    labels.put("traefik.http.routers." + router + ".middlewares", router + "-retry");
    labels.put("traefik.http.middlewares." + router + "-retry.retry.attempts", "3");
    labels.put("traefik.http.services." + router + ".loadbalancer.server.port", port);
    return labels;
  }

  /**
   * Adds the labels to a service, and attaches it to a network of the ingress. On the host's
   * network, the ingress reaches it at the address of its node.
   */
  static YamlNode.Mapping withRoute(
      YamlNode.Mapping document, String target, Map<String, String> labels) {
    ComposeNode root = new ComposeNode(KeyPath.ROOT, document);
    return YamlTreeEdits.updateService(
        root.descendant("services", target, "network_mode").isPresent()
            ? document
            : NetworkAttachments.attach(document, target, ingressNetwork(root, target)),
        target,
        service ->
            YamlTreeEdits.update(
                service, "deploy", deploy -> YamlTreeEdits.withSettings(deploy, "labels", labels)));
  }

  /** Prometheus reaches the services that it scrapes on the shared network. */
  private static String ingressNetwork(ComposeNode root, String service) {
    boolean isScraped =
        Stream.of(
                root.descendant("services", service, "labels"),
                root.descendant("services", service, "deploy", "labels"))
            .anyMatch(
                labels -> "true".equals(ComposeLabels.of(labels).get("prometheus.io/scrape")));
    return isScraped || root.descendant(NETWORKS, IngressNetworks.SHARED).isPresent()
        ? IngressNetworks.SHARED
        : IngressNetworks.ISOLATED;
  }

  private Optional<ComposeNode> read(String key, ValueSchema schema) {
    KeyPath path = KeyPath.ROOT.key(key);
    return source
        .entry(key)
        .flatMap(entry -> normalizer.normalize(path, schema, entry.value()))
        .map(tree -> new ComposeNode(path, tree));
  }

  static String port(String text) {
    if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > 65_535) {
      throw new InvalidValueException(
          "invalid port " + InvalidValueException.quoted(text), "use a number from 1 to 65535");
    }
    return text;
  }
}
