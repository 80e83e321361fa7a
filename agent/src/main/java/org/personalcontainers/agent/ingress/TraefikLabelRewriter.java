package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.ingress.TraefikValue;
import org.personalcontainers.core.login.LoginRoute;

/**
 * Adapts the labels of a service for the Traefik on this node.
 *
 * @param loginUrl where this node's agent checks the cluster's login
 */
record TraefikLabelRewriter(Supplier<String> loginUrl) {
  /** Like Traefik, these also take the long s and the Kelvin sign for ASCII letters. */
  private static final Pattern HEALTH_CHECK =
      Pattern.compile("(?ius)(traefik\\.http\\.services\\..*\\.loadbalancer\\.healthcheck)(\\..*)");

  private static final Pattern ADDRESS_PART =
      Pattern.compile("(?ius).*\\.loadbalancer\\.(?:server|healthcheck)\\.(?:(port)|scheme)");

  ObjectNode rewrite(ObjectNode service) {
    ObjectNode copy = service.deepCopy();
    ObjectNode labels = copy.withObject("/Spec/Labels");
    for (var label : service.at("/Spec/Labels").properties()) {
      String value = label.getValue().asText();
      if (value.startsWith(LoginRoute.PLACEHOLDER)) {
        labels.put(
            label.getKey(), loginUrl.get() + value.substring(LoginRoute.PLACEHOLDER.length()));
      }
      Matcher check = HEALTH_CHECK.matcher(label.getKey());
      if (check.matches()) {
        // With a redirect, an app could make Traefik send a request to another app.
        boolean isRedirects = ".followredirects".equalsIgnoreCase(check.group(2));
        labels.put(isRedirects ? label.getKey() : check.group(1) + ".followredirects", "false");
      }
    }
    return copy;
  }

  /**
   * Returns false for a port or a scheme with other text. Traefik concatenates them into a URL, so
   * that text could name another host.
   */
  static boolean hasValidBackend(ObjectNode service) {
    return service.at("/Spec/Labels").properties().stream()
        .allMatch(label -> {
          Matcher part = ADDRESS_PART.matcher(label.getKey());
          String value = label.getValue().asText();
          return !part.matches()
              || value.isEmpty()
              || (part.group(1) == null ? TraefikValue.SCHEME : TraefikValue.PORT).accepts(value);
        });
  }
}
