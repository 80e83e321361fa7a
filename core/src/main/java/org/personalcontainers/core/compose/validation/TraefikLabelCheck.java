package org.personalcontainers.core.compose.validation;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.spec.InternalIngress;

/**
 * Finds label mistakes that keep the Traefik of the core stack from routing to a running service.
 * They are only warnings, because the user may run a different Traefik.
 */
public record TraefikLabelCheck(ComposeDiagnostics diagnostics, ComposeNode root) {

  private static final String ROUTERS = "traefik.http.routers.";
  private static final String SERVER = ".loadbalancer.server.";
  private static final String ENTRY_POINT = "websecure";
  private static final Set<String> ENTRY_POINTS = Set.of(ENTRY_POINT, InternalIngress.ENTRY_POINT);

  /** The middleware providers of the core stack's Traefik: service labels and its built-in ones. */
  private static final Set<String> PROVIDERS = Set.of("swarm", "internal");

  public void check(ComposeNode service) {
    service.child("labels").ifPresent(this::checkContainerLabels);
    service
        .descendant("deploy", "labels")
        .filter(labels -> TraefikLabels.isEnabled(toMap(labels)))
        .ifPresent(labels -> check(service, labels));
  }

  private void check(ComposeNode service, ComposeNode labels) {
    toMap(labels).forEach((name, text) -> checkMiddlewares(labels, name, splitList(text)));
    checkEntryPoints(labels);
    checkPort(service, labels);
    checkNetwork(service);
  }

  private static SortedMap<String, String> toMap(ComposeNode labels) {
    return ComposeLabels.of(Optional.of(labels));
  }

  /** Traefik's swarm provider reads only service labels. */
  private void checkContainerLabels(ComposeNode labels) {
    if (toMap(labels).keySet().stream().anyMatch(label -> label.startsWith("traefik."))) {
      diagnostics.warn(
          labels,
          "Traefik reads service labels and ignores container labels",
          "move them to deploy: {labels: ...}");
    }
  }

  private static List<String> splitList(String text) {
    return Stream.of(text.split(",", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  /**
   * Warns only if no router uses an HTTPS entry point, because a second router may exist just to
   * redirect.
   */
  private void checkEntryPoints(ComposeNode labels) {
    SortedMap<String, String> entryPoints = new TreeMap<>(toMap(labels));
    entryPoints.keySet().removeIf(name -> !isRouterOption(name, "entrypoints"));
    if (entryPoints.values().stream()
        .allMatch(text -> Collections.disjoint(splitList(text), ENTRY_POINTS))) {
      for (var name : entryPoints.keySet()) {
        diagnostics.warn(
            ComposeLabels.find(labels, name),
            "Traefik in the core stack does not route requests to services on this entry"
                + " point",
            "use " + ENTRY_POINT);
      }
    }
  }

  private void checkMiddlewares(ComposeNode labels, String name, List<String> items) {
    if (isRouterOption(name, "middlewares")
        && items.stream().anyMatch(TraefikLabelCheck::hasUnknownProvider)) {
      diagnostics.warn(
          ComposeLabels.find(labels, name),
          "Traefik in the core stack supports only middlewares defined in labels, and will return"
              + " 404",
          "define the middleware in labels (traefik.http.middlewares.NAME...) and use its name here"
              + " without @");
    }
  }

  /** Traefik's label names are case-insensitive. */
  private static boolean isRouterOption(String name, String option) {
    return name.toLowerCase(Locale.ROOT).matches("traefik\\.http\\.routers\\.[^.]+\\." + option);
  }

  private static boolean hasUnknownProvider(String middleware) {
    int at = middleware.indexOf('@');
    return at >= 0 && !PROVIDERS.contains(middleware.substring(at + 1));
  }

  /** Traefik detects the port of a plain container, but not that of a swarm service. */
  private void checkPort(ComposeNode service, ComposeNode labels) {
    List<String> names =
        toMap(labels).keySet().stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    boolean isRouted = names.stream().anyMatch(name -> name.startsWith(ROUTERS));
    if (isRouted && names.stream().noneMatch(TraefikLabelCheck::specifiesPort)) {
      diagnostics.warn(
          labels,
          "no label specifies the container port, so Traefik will return 404",
          "add the label traefik.http.services.%s%sport with the container port"
              .formatted(service.path().last(), SERVER));
    }
  }

  private static boolean specifiesPort(String name) {
    return name.endsWith(SERVER + "port") || name.endsWith(SERVER + "url");
  }

  private void checkNetwork(ComposeNode service) {
    Optional<ComposeNode> networks =
        service.child("networks").filter(list -> !list.names().isEmpty());
    List<String> keys =
        networks
            .map(list -> list.names().stream().flatMap(name -> name.text().stream()).toList())
            .orElse(List.of(ComposeReferenceCheck.DEFAULT_NETWORK));
    if (keys.stream().anyMatch(key -> isNamed(key, "host"))) {
      diagnostics.warn(
          service,
          "the service is on the host's network, so its own port stays open in the LAN, without HTTPS and without the cluster's login",
          "turn on the app's own login");
    } else if (keys.stream().noneMatch(this::isTraefikNetwork)) {
      diagnostics.warn(
          networks.orElse(service),
          "Traefik in the core stack can reach only services in the networks proxy_isolated and proxy_traefik",
          "add networks: [default, proxy_isolated] to the service, and networks: {proxy_isolated: {external: true}} at the top level");
    }
  }

  private boolean isTraefikNetwork(String key) {
    return isNamed(key, IngressNetworks.SHARED)
        || (key.equals(IngressNetworks.ISOLATED) && swarmName(key).isPresent());
  }

  private boolean isNamed(String key, String name) {
    return swarmName(key).equals(Optional.of(name));
  }

  /**
   * A network that is not external is prefixed with the stack name, so its key alone does not
   * match.
   */
  private Optional<String> swarmName(String key) {
    Optional<ComposeNode> network = root.descendant("networks", key);
    Optional<ComposeNode> external =
        network.flatMap(node -> node.child("external")).filter(node -> !node.hasText("false"));
    return network
        .flatMap(node -> node.child("name"))
        .or(() -> external.flatMap(node -> node.child("name")))
        .flatMap(ComposeNode::text)
        .or(() -> external.map(_ -> key));
  }
}
