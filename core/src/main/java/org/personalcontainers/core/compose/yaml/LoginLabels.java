package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.login.ExemptPath;
import org.personalcontainers.core.login.LoginRoute;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * Turns {@code --auth cluster}, or the labels for it, into a Traefik middleware on every router of
 * a service.
 */
public final class LoginLabels {
  public static final String LABEL = "org.personalcontainers.auth";
  private static final String EXEMPT = LABEL + ".exempt";
  private static final String HEADER = LABEL + ".header";

  /** Replaces the service's basic authentication, if the cluster can serve its login. */
  private static final String IF_AVAILABLE = "if-available";

  private static final String MIDDLEWARES = "traefik.http.middlewares.";
  private static final Pattern ROUTER =
      Pattern.compile("(?i)(traefik\\.http\\.routers\\.[^.]+)\\..*");

  /**
   * Traefik replaces these headers with those of the agent's response. Apps take them for the user,
   * or for another path. Some servers treat every punctuation mark in a name as a hyphen.
   */
  private static final String REPLACED_HEADERS =
      "(?i)^(cookie$|(x.)?remote.(user|name|email|group)|x.forwarded.(user|email|group|preferred)|x.(webauth|auth.request|authentik).|x.(original|rewrite).ur[il])";

  private LoginLabels() {}

  /** A mistake is an error, because it would leave the app open. */
  public static void check(ComposeNode service, ComposeDiagnostics diagnostics) {
    service
        .child("labels")
        .filter(labels -> ComposeLabels.of(Optional.of(labels)).containsKey(LABEL))
        .ifPresent(labels ->
            diagnostics.reject(
                labels,
                LABEL + " has no effect on a container",
                "move it to deploy: {labels: ...}"));
    service
        .descendant("deploy", "labels")
        .ifPresent(node -> {
          SortedMap<String, String> labels = ComposeLabels.of(Optional.of(node));
          if (!Set.of("", AccessChange.CLUSTER, IF_AVAILABLE)
              .contains(labels.getOrDefault(LABEL, ""))) {
            diagnostics.reject(
                ComposeLabels.find(node, LABEL),
                "invalid value of " + LABEL,
                "use cluster, or remove the label");
          }
        });
  }

  /**
   * Adds the middleware, and sets the labels to the settings that are in effect.
   *
   * @param isAvailable whether the cluster can serve its login
   * @throws InvalidValueException if a setting is invalid
   */
  public static ComposeFile apply(ComposeFile file, StackName stack, boolean isAvailable) {
    String requested = value(file, VariableName.LOGIN).orElse("");
    if (!Set.of("", AccessChange.CLUSTER, AccessChange.NONE).contains(requested)) {
      throw new InvalidValueException(
          "invalid value of " + VariableName.LOGIN, "use cluster or none");
    }
    Mapping document = file.document();
    for (ComposeService service : file.services().values()) {
      SortedMap<String, String> labels = service.metadata().deployLabels();
      boolean isDefault =
          IF_AVAILABLE.equals(labels.get(LABEL))
              && isAvailable
              && !requested.equals(AccessChange.NONE);
      if (TraefikLabels.isEnabled(labels)
          && (isDefault || requested.equals(AccessChange.CLUSTER) || hasLogin(service))) {
        document =
            YamlTreeEdits.withDeployLabels(
                document, service.name(), List.of(), addedLabels(file, stack, service));
      }
    }
    return file.with(document, file.services());
  }

  private static Map<String, String> addedLabels(
      ComposeFile file, StackName stack, ComposeService service) {
    SortedMap<String, String> labels = service.metadata().deployLabels();
    if (TraefikLabels.hosts(labels).isEmpty()) {
      throw new InvalidValueException(
          "service " + service.name() + " has no router with a host name",
          "add a rule with Host(`NAME`), or use --domain");
    }
    Map<String, String> added = new TreeMap<>(Map.of(LABEL, AccessChange.CLUSTER));
    added.put(
        EXEMPT, value(file, VariableName.LOGIN_EXEMPT).orElse(labels.getOrDefault(EXEMPT, "")));
    added.put(
        HEADER,
        value(file, VariableName.LOGIN_HEADER).orElse(labels.getOrDefault(HEADER, "false")));
    String middleware = (stack + "_" + service.name() + "-login").replace('.', '-');
    String prefix = MIDDLEWARES + middleware + ".forwardauth.";
    added.put(prefix + "address", route(stack, added).address());
    added.put(prefix + "trustforwardheader", "false");
    added.put(prefix + "authrequestheaders", "Accept,Cookie,Origin,Sec-Fetch-Site");
    added.put(prefix + "authresponseheadersregex", REPLACED_HEADERS);
    for (String label : labels.keySet()) {
      Matcher router = ROUTER.matcher(label);
      if (router.matches()) {
        String name = router.group(1) + ".middlewares";
        String key =
            labels.keySet().stream().filter(name::equalsIgnoreCase).findFirst().orElse(name);
        // The login comes first, so that it sees the path before another middleware changes it.
        added.put(
            key,
            Stream.concat(
                    Stream.of(middleware),
                    AccessChange.items(labels.getOrDefault(key, "")).stream()
                        .filter(other -> !isFallback(other, labels)))
                .distinct()
                .collect(Collectors.joining(",")));
      }
    }
    return added;
  }

  private static boolean isFallback(String middleware, Map<String, String> labels) {
    return IF_AVAILABLE.equals(labels.get(LABEL))
        && labels.containsKey(MIDDLEWARES + middleware + ".basicauth.users");
  }

  private static Optional<String> value(ComposeFile file, VariableName name) {
    return file.values().find(name).map(VariableValue::reveal);
  }

  public static LoginRoute route(StackName stack, Map<String, String> labels) {
    return new LoginRoute(
        stack,
        AccessChange.items(labels.getOrDefault(EXEMPT, "")).stream().map(ExemptPath::new).toList(),
        Boolean.parseBoolean(labels.get(HEADER)));
  }

  private static boolean hasLogin(ComposeService service) {
    return AccessChange.CLUSTER.equals(service.metadata().deployLabels().get(LABEL));
  }

  /** Returns whether a service is behind the login, without parsing the file. */
  public static boolean isUsed(RenderedStack stack) {
    return stack.compose().contains(LoginRoute.PLACEHOLDER);
  }

  /** Returns the services that are behind the login. */
  public static List<ComposeService> services(RenderedStack stack) {
    return isUsed(stack)
        ? ComposeYaml.services(stack)
            .filter(it -> hasLogin(it) && TraefikLabels.isEnabled(it.metadata().deployLabels()))
            .toList()
        : List.of();
  }

  /** Returns the host names that are behind the login. */
  public static List<String> hosts(RenderedStack stack) {
    return services(stack).stream()
        .flatMap(service -> TraefikLabels.hosts(service.metadata().deployLabels()).stream())
        .distinct()
        .toList();
  }
}
