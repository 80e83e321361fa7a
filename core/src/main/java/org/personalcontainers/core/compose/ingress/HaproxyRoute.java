package org.personalcontainers.core.compose.ingress;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.compose.BasicAuthLogin;

/**
 * A Traefik router with its service and middlewares, in the subset that the haproxy stack supports.
 * {@link HaproxyRouteParser} guarantees that no text contains a quote or a control character.
 *
 * @param entryPoints {@link #PUBLIC}, {@link #INTERNAL} or both
 * @param priority among the routes that match a request, the highest priority wins
 * @param hsts the value of the Strict-Transport-Security header
 */
public record HaproxyRoute(
    String router,
    Set<String> entryPoints,
    List<String> hosts,
    Optional<String> pathPrefix,
    long priority,
    int port,
    Optional<HealthCheck> healthCheck,
    Optional<BasicAuth> basicAuth,
    Optional<String> hsts) {
  public static final String PUBLIC = "websecure";
  public static final String INTERNAL = "internal";

  public HaproxyRoute {
    entryPoints = Set.copyOf(entryPoints);
    hosts = List.copyOf(hosts);
  }

  /** A periodic request to each container. The durations have a unit, such as 5s. */
  public record HealthCheck(String host, String path, int port, String interval, String timeout) {}

  /** The users who can send requests. */
  public record BasicAuth(List<BasicAuthLogin> logins, String realm, boolean removeHeader) {
    public BasicAuth {
      logins = List.copyOf(logins);
    }
  }
}
