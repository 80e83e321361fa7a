package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.validation.ComposeReferenceCheck;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * Attaches services to the pool of {@link IngressNetworks}, and to the networks of {@code
 * --network}.
 */
public final class NetworkAttachments {
  private static final String NETWORKS = "networks";

  /** On the ingress service: the smallest size of the pool. */
  private static final String POOL_SIZE_LABEL = "org.personalcontainers.app-networks";

  private NetworkAttachments() {}

  /** Attaches the services that have a route, or all services if none has one. */
  static Mapping addRequested(
      Mapping document, VariableValues values, ComposeDiagnostics diagnostics) {
    List<String> networks =
        AccessChange.items(
            values.find(VariableName.NETWORKS).map(VariableValue::reveal).orElse(""));
    if (networks.isEmpty() || !diagnostics.problems().isEmpty()) {
      return document;
    }
    ComposeNode root = new ComposeNode(KeyPath.ROOT, document);
    List<String> all =
        root.child("services").map(ComposeNode::entries).orElse(List.of()).stream()
            .map(YamlNode.Entry::key)
            .filter(name -> root.descendant("services", name, "network_mode").isEmpty())
            .toList();
    List<String> routed =
        all.stream()
            .filter(name ->
                TraefikLabels.isEnabled(
                    ComposeLabels.of(root.descendant("services", name, "deploy", "labels"))))
            .toList();
    Mapping result = document;
    for (String network : networks) {
      for (String service : routed.isEmpty() ? all : routed) {
        result = attach(result, service, network);
      }
    }
    return result;
  }

  /** Declares the network as external, unless the file declares it. */
  static Mapping attach(Mapping document, String service, String network) {
    return YamlTreeEdits.update(
        YamlTreeEdits.updateService(document, service, it -> withNetwork(it, network)),
        NETWORKS,
        all ->
            all.entry(network).isPresent()
                ? all
                : YamlTreeEdits.with(all, network, external(all.position())));
  }

  /** A service without networks stays in the default network. */
  private static Mapping withNetwork(Mapping service, String network) {
    if (new ComposeNode(KeyPath.ROOT, service)
        .child(NETWORKS)
        .map(ComposeNode::names)
        .orElse(List.of())
        .isEmpty()) {
      return YamlTreeEdits.withItem(
          YamlTreeEdits.withItem(service, NETWORKS, ComposeReferenceCheck.DEFAULT_NETWORK),
          NETWORKS,
          network);
    }
    return YamlTreeEdits.child(service, NETWORKS).isPresent()
        ? YamlTreeEdits.update(
            service, NETWORKS, all -> YamlTreeEdits.update(all, network, same -> same))
        : YamlTreeEdits.withItem(service, NETWORKS, network);
  }

  private static Mapping external(SourcePosition position) {
    return YamlTreeEdits.with(
        YamlTreeEdits.empty(position),
        "external",
        new YamlNode.Scalar(position, "true", YamlNode.Style.PLAIN));
  }

  public static boolean needsPoolNetwork(ComposeFile file) {
    return file.services().values().stream().anyMatch(NetworkAttachments::isOnPoolNetwork);
  }

  private static boolean isOnPoolNetwork(ComposeService service) {
    return service.references().networks().contains(new ResourceName(IngressNetworks.ISOLATED));
  }

  /**
   * Returns the swarm's names of the service's external networks, without its own from the pool.
   */
  public static List<String> sharedNetworks(ComposeFile file, ComposeService service) {
    return StackNetworks.used(service).stream()
        .filter(key -> !key.value().equals(IngressNetworks.ISOLATED))
        .flatMap(key ->
            ExternalReferences.externalName(
                new ComposeNode(KeyPath.ROOT, StackNetworks.network(file, key)), key.value())
                .stream())
        .toList();
  }

  public static boolean isOnSharedIngressNetwork(ComposeFile file, ComposeService service) {
    return sharedNetworks(file, service).contains(IngressNetworks.SHARED);
  }

  /**
   * Replaces the whole definition of the isolated network, so that a file cannot choose its number.
   */
  public static ComposeFile withPoolNetwork(ComposeFile file, int number) {
    String name = IngressNetworks.name(number).value();
    Mapping document =
        YamlTreeEdits.update(
            file.document(),
            NETWORKS,
            all ->
                YamlTreeEdits.with(
                    all,
                    IngressNetworks.ISOLATED,
                    YamlTreeEdits.withDefault(external(all.position()), "name", name)));
    for (ComposeService service : file.services().values()) {
      if (isOnPoolNetwork(service)) {
        String route = isOnSharedIngressNetwork(file, service) ? IngressNetworks.SHARED : name;
        document =
            YamlTreeEdits.withDeployLabels(
                document,
                service.name(),
                List.of("traefik.docker.network"),
                Map.of(IngressNetworks.LABEL, route));
      }
    }
    return file.with(document, file.services());
  }

  /** Attaches the pool to the service of an ingress stack that receives the requests. */
  public static ComposeFile withPool(ComposeFile file, Map<StackName, DesiredStack> stacks) {
    Mapping document = file.document();
    for (ComposeService service : file.services().values()) {
      if (receivesRequests(service)) {
        int size = IngressNetworks.poolSize(configuredSize(service), stacks);
        for (int number = 1; number <= size; number++) {
          document = attach(document, service.name().value(), IngressNetworks.name(number).value());
        }
        // Otherwise an app could use the ingress as a router to the other networks.
        document =
            YamlTreeEdits.updateService(
                document,
                service.name().value(),
                it -> YamlTreeEdits.withSetting(it, "sysctls", "net.ipv4.ip_forward", "0"));
      }
    }
    return file.with(document, file.services());
  }

  /** An ingress that a user has written may lack the label. */
  private static boolean receivesRequests(ComposeService service) {
    return service.metadata().labels().containsKey(IngressSpec.LABEL.value())
        || service.resources().ports().stream()
            .flatMap(port -> port.published().stream())
            .anyMatch(port -> port.first() == 80 || port.first() == 443);
  }

  private static int configuredSize(ComposeService ingress) {
    return Optional.ofNullable(ingress.metadata().deployLabels().get(POOL_SIZE_LABEL))
        .map(text ->
            IngressNetworks.number(IngressNetworks.POOL_PREFIX + text)
                .orElseThrow(() ->
                    new InvalidValueException(
                        "invalid number of app networks " + InvalidValueException.quoted(text),
                        "set APP_NETWORKS to a number from 1 to " + IngressNetworks.MAX_POOL_SIZE)))
        .orElse(IngressNetworks.DEFAULT_POOL_SIZE);
  }

  /**
   * Returns the number of the stack's network in the pool. For an ingress stack, it is the last
   * one.
   */
  public static Optional<Integer> poolNumber(StackName stack, RenderedStack rendered) {
    return Optional.of(rendered)
        .filter(it -> it.compose().contains(IngressNetworks.POOL_PREFIX))
        .flatMap(ComposeYaml::parse)
        .flatMap(file ->
            StackCatalogue.INGRESS_STACKS.contains(stack)
                ? file.networks().stream()
                    .flatMap(key -> IngressNetworks.number(key.value()).stream())
                    .max(Integer::compare)
                : ComposeNode.root(file)
                    .textAt(NETWORKS, IngressNetworks.ISOLATED, "name")
                    .filter(_ -> needsPoolNetwork(file))
                    .flatMap(IngressNetworks::number));
  }
}
