package org.personalcontainers.agent.ingress;

import java.util.Set;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** Renders Traefik's dynamic configuration for the route to the web UI. */
final class TraefikUiConfig {
  /**
   * The socket proxy keeps the priorities in labels lower. The name is also taken on the other
   * entry point, because browsers send cookies to every port of a host. Traefik retries only
   * requests that it has not sent.
   */
  private static final String ROUTERS =
      """
      http:
        routers:
          cluster-ui:
            entryPoints: [%2$s]
            rule: Host(`%1$s`)
            priority: 1000000000
            middlewares: [cluster-ui-hsts, %4$scluster-ui-retry]
            service: cluster-ui
          cluster-ui-reserved:
            entryPoints: [%3$s]
            rule: Host(`%1$s`)
            priority: 1000000000
            middlewares: [cluster-ui-not-found]
            service: noop@internal
      """;

  private static final String SHARED =
      """
        middlewares:
          cluster-ui-hsts:
            headers: {stsSeconds: %d}
          cluster-ui-rate:
            rateLimit: {average: %d, burst: %d}
          cluster-ui-open:
            inFlightReq: {amount: %d, sourceCriterion: {ipStrategy: {depth: 0}}}
          cluster-ui-retry:
            retry: {attempts: 3, initialInterval: 200ms}
          cluster-ui-not-found:
            ipAllowList: {sourceRange: [255.255.255.255/32], rejectStatusCode: 404}
        services:
          cluster-ui:
            weighted:
              healthCheck: {}
              sticky:
                cookie: {name: %s, path: /, secure: true, httpOnly: true, sameSite: lax}
              services:
      """
          .formatted(
              UiRoute.HSTS_SECONDS,
              UiRoute.REQUESTS_PER_SECOND,
              UiRoute.REQUEST_BURST,
              UiRoute.MAX_OPEN_REQUESTS,
              UiRoute.COOKIE);

  private TraefikUiConfig() {}

  /** Clients of the internal entry point share the agent's address, so they are not limited. */
  static String render(UiRoute route) {
    StringBuilder text =
        new StringBuilder(
            route.internal()
                ? ROUTERS.formatted(route.host(), "internal", "websecure", "")
                : ROUTERS.formatted(
                    route.host(), "websecure", "internal", "cluster-ui-rate, cluster-ui-open, "));
    text.append(SHARED);
    Set<NodeName> managers = route.managers().keySet();
    managers.forEach(node -> text.append("          - name: cluster-ui-on-" + node + "\n"));
    route.managers().forEach((node, ip) -> text.append(service(node, ip, route.checkSeconds())));
    text.append("  serversTransports:\n");
    managers.forEach(node -> text.append(transport(node, route)));
    return text.toString();
  }

  /** Each manager is a service of its own, because a transport verifies only one server name. */
  private static String service(NodeName node, IpAddress address, int checkSeconds) {
    return """
        cluster-ui-on-%1$s:
          loadBalancer:
            serversTransport: cluster-ui-on-%1$s
            servers: [{url: "https://%2$s"}]
            healthCheck: {path: %3$s, interval: %4$ds, timeout: 3s}
    """
        .formatted(node, UiRoute.endpoint(address), UiRoute.HEALTH_PATH, checkSeconds);
  }

  private static String transport(NodeName node, UiRoute route) {
    return """
        cluster-ui-on-%1$s:
          serverName: "%1$s"
          rootCAs: [%2$s]
          certificates: [{certFile: %3$s, keyFile: %4$s}]
          maxIdleConnsPerHost: 8
          forwardingTimeouts: {dialTimeout: 1s, idleConnTimeout: 5s}
    """
        .formatted(
            node,
            quote(route.ca()),
            quote(route.client().chain()),
            quote(route.client().key().value()));
  }

  private static String quote(String pem) {
    return '"' + pem.replace("\n", "\\n") + '"';
  }
}
