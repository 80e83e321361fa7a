package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.login.LoginRoute;

/**
 * Adapts the labels of a service for the Traefik on this node.
 *
 * @param loginUrl where this node's agent checks the cluster's login
 */
record TraefikLabelRewriter(Supplier<String> loginUrl) {
  private static final Pattern HEALTH_CHECK =
      Pattern.compile("(?i)(.*\\.loadbalancer\\.healthcheck\\.)(path|followredirects)");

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
        labels.put(
            check.group(2).equalsIgnoreCase("path")
                ? check.group(1) + "followredirects"
                : label.getKey(),
            "false");
      }
    }
    return copy;
  }
}
