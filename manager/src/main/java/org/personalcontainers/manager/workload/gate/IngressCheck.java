package org.personalcontainers.manager.workload.gate;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.transport.http.HttpProbe;

/**
 * A request through the ingress that shows whether a service is healthy.
 *
 * @param healthPath empty for an app without one; its root path is then requested only to warn
 *     about a wrong port
 * @param port the container port that the ingress forwards to
 * @param internal whether the host name is on the internal entry point
 */
public record IngressCheck(
    ServiceName service, String host, Optional<String> healthPath, String port, boolean internal) {
  /** Returned by an ingress that has no route yet, or by another web server. */
  private static final int NOT_FOUND = 404;

  /** Returned by the ingress if no container accepts the connection. */
  private static final int BAD_GATEWAY = 502;

  /** Ordered from best to worst. */
  enum Health {
    HEALTHY,
    UNKNOWN,
    UNHEALTHY
  }

  /** The outcome of a check. The problem is empty if the service is healthy. */
  record Result(Health health, Optional<Problem> problem) {
    static final Result HEALTHY = new Result(Health.HEALTHY, Optional.empty());
  }

  static List<IngressCheck> of(ComposeFile file, boolean isApp) {
    return file.services().values().stream()
        .flatMap(service -> of(service.name(), service.metadata().deployLabels()).stream())
        .filter(check -> isApp || check.healthPath().isPresent())
        .toList();
  }

  /** Returns empty if a request for the health path might not reach the checked port. */
  public static Optional<IngressCheck> of(ServiceName service, SortedMap<String, String> labels) {
    List<String> ports = values(labels, ".loadbalancer.server.port");
    if (ports.size() > 1
        || !values(labels, ".loadbalancer.healthcheck.port").isEmpty()
        || values(labels, ".rule").stream().anyMatch(rule -> rule.contains("&&"))) {
      return Optional.empty();
    }
    Optional<String> path = values(labels, ".loadbalancer.healthcheck.path").stream().findFirst();
    String port = ports.isEmpty() ? "80" : ports.getFirst();
    return TraefikHostNames.of(labels).stream()
        .filter(name -> !name.isWildcard())
        .findFirst()
        .map(name ->
            new IngressCheck(
                service,
                name.value(),
                path,
                port,
                TraefikHostNames.internalNames(labels).contains(name)));
  }

  private static List<String> values(SortedMap<String, String> labels, String suffix) {
    return labels.entrySet().stream()
        .filter(label -> label.getKey().toLowerCase(Locale.ROOT).endsWith(suffix))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Blocks. One healthy response is enough, because a single ingress node can be at fault. */
  Result run(HealthGateController.Prober prober, List<NodeSpec> nodes) {
    Result result =
        healthPath.isEmpty()
            ? Result.HEALTHY
            : result(Health.UNKNOWN, "was not checked: no ingress node serves it");
    for (NodeSpec node : nodes) {
      OptionalInt status = prober.status(node, host, healthPath.orElse("/"));
      if (status.isPresent() && status.getAsInt() != NOT_FOUND) {
        if (!isFailure(status.getAsInt())) {
          return Result.HEALTHY;
        }
        result = result(Health.UNHEALTHY, describe(status.getAsInt()));
      }
    }
    return result;
  }

  /**
   * A 4xx status can come from a middleware, such as authentication. If it comes from the service,
   * Traefik's own health check fails, and Traefik returns 503.
   */
  private boolean isFailure(int status) {
    return healthPath.isPresent()
        ? status == HttpProbe.NO_RESPONSE || status >= 500
        : status == BAD_GATEWAY;
  }

  private String describe(int status) {
    if (healthPath.isEmpty()) {
      return "returns 502: the container does not respond on port "
          + port
          + "; set the container port (--port), or a health check path (--health)";
    }
    return status == HttpProbe.NO_RESPONSE ? "does not respond" : "returns " + status;
  }

  private Result result(Health health, String text) {
    Cause cause = health == Health.UNKNOWN ? Cause.NOT_CHECKED : Cause.REQUEST_FAILED;
    String message = "https://" + host + healthPath.orElse("") + " " + text;
    return new Result(health, Optional.of(new Problem(cause, Optional.of(service), message)));
  }
}
