package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.ingress.HaproxyRoute;
import org.personalcontainers.core.compose.ingress.HaproxyRouteParser;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Renders the frontends and backends that HAProxy loads after stacks/haproxy/haproxy.cfg. The
 * output does not depend on the order of Docker's lists, because every change causes a reload.
 */
final class HaproxyConfigRenderer {
  /**
   * A route with its containers.
   *
   * @param servers the addresses by task id
   */
  private record Backend(String name, HaproxyRoute route, SortedMap<String, String> servers) {}

  private final StringBuilder text = new StringBuilder();

  private final Optional<HaproxyUiBackend> ui;

  private HaproxyConfigRenderer(Optional<HaproxyUiBackend> ui) {
    this.ui = ui;
  }

  /**
   * Renders the configuration.
   *
   * @param certificates the certificate options of a bind line
   * @param challengeServer the address and port of the ACME challenge responder, if it is running
   */
  static String render(
      RoutingSnapshot snapshot,
      String certificates,
      Optional<String> challengeServer,
      Optional<HaproxyUiBackend> ui) {
    HaproxyConfigRenderer config = new HaproxyConfigRenderer(ui);
    config.text.append(
        """
        frontend web
          bind :80
          acl challenge path_beg /.well-known/acme-challenge/
          http-request redirect scheme https code 301 if !challenge METH_GET
          http-request redirect scheme https code 308 if !challenge
          default_backend %s

        backend not-found
          http-request return status 404 content-type text/plain string "404 page not found\\n"
        """
            .formatted(challengeServer.isPresent() ? "acme-challenge" : "not-found"));
    challengeServer.ifPresent(
        server -> config.line("\nbackend acme-challenge\n  server agent %s".formatted(server)));
    List<Backend> backends = backends(snapshot);
    config.addFrontend(HaproxyRoute.PUBLIC, 443, certificates, backends);
    config.addFrontend(HaproxyRoute.INTERNAL, 8443, certificates, backends);
    backends.forEach(config::addBackend);
    ui.ifPresent(backend -> config.text.append(backend.render()));
    return config.text.toString();
  }

  /** Returns the backends by descending priority. Like Traefik, skips services that are down. */
  private static List<Backend> backends(RoutingSnapshot snapshot) {
    List<Backend> backends = new ArrayList<>();
    for (ObjectNode service : snapshot.services()) {
      SortedMap<String, String> servers =
          servers(
              snapshot,
              RoutingSnapshot.text(service, "ID"),
              service
                  .at("/Spec/Labels")
                  .path(IngressNetworks.LABEL)
                  .asText(IngressNetworks.SHARED));
      String name = RoutingSnapshot.text(service.path("Spec"), "Name");
      if (!servers.isEmpty()) {
        routes(service)
            .forEach(
                route -> backends.add(new Backend(name + ":" + route.router(), route, servers)));
      }
    }
    backends.sort(
        Comparator.<Backend>comparingLong(backend -> -backend.route().priority())
            .thenComparing(Backend::name));
    return backends;
  }

  private static List<HaproxyRoute> routes(ObjectNode service) {
    Map<String, String> labels = new HashMap<>();
    service
        .path("Spec")
        .path("Labels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    try {
      return HaproxyRouteParser.parse(labels);
    } catch (InvalidValueException unsupported) {
      // The manager reports the reason when the stack is deployed.
      return List.of();
    }
  }

  private static SortedMap<String, String> servers(
      RoutingSnapshot snapshot, String service, String networkName) {
    Set<String> networks =
        snapshot.networks().stream()
            .filter(network -> RoutingSnapshot.text(network, "Name").equals(networkName))
            .map(network -> RoutingSnapshot.text(network, "Id"))
            .collect(Collectors.toSet());
    SortedMap<String, String> servers = new TreeMap<>();
    for (ObjectNode task : snapshot.tasks()) {
      if (RoutingSnapshot.text(task, "ServiceID").equals(service)
          && RoutingSnapshot.text(task.path("Status"), "State").equals("running")) {
        for (JsonNode attachment : task.path("NetworksAttachments")) {
          String address = attachment.path("Addresses").path(0).asText().replaceFirst("/.*", "");
          if (networks.contains(RoutingSnapshot.text(attachment.path("Network"), "ID"))
              && !address.isEmpty()) {
            servers.put(RoutingSnapshot.text(task, "ID"), address);
          }
        }
      }
    }
    return servers;
  }

  private void addFrontend(String name, int port, String certificates, List<Backend> backends) {
    // Paths are normalized, so that /%61dmin or //admin cannot bypass the router of /admin.
    text.append(
        """

        frontend %s
          bind :%d ssl %s
          http-request normalize-uri percent-decode-unreserved
          http-request normalize-uri path-merge-slashes
          http-request normalize-uri path-strip-dot
          http-request normalize-uri path-strip-dotdot full
          http-request del-header X-Forwarded- -m beg
          http-request set-header X-Forwarded-For %%[src]
          http-request set-header X-Forwarded-Host %%[req.hdr(host)]
          http-request set-header X-Forwarded-Port %%[req.hdr(host),port_only,regsub(^0$,443)]
          http-request set-header X-Forwarded-Proto https
          http-request set-header X-Real-Ip %%[src]
          http-request set-var(txn.host) req.hdr(host),host_only,lower
          default_backend not-found
        """
            .formatted(name, port, certificates));
    ui.ifPresent(backend -> line(backend.rule(name)));
    for (Backend backend : backends) {
      HaproxyRoute route = backend.route();
      if (route.entryPoints().contains(name)) {
        String path = route.pathPrefix().map(" { path_beg '%s' }"::formatted).orElse("");
        for (String host : route.hosts()) {
          line(
              "  use_backend %s if { var(txn.host) -m str %s }%s"
                  .formatted(backend.name(), host, path));
        }
      }
    }
  }

  private void addBackend(Backend backend) {
    HaproxyRoute route = backend.route();
    // The health gate expects Traefik's status if no container accepts the connection.
    text.append(
        """

        backend %s
          http-after-response set-status 502 if { txn.sess_term_state -m str SC sC } { nbsrv gt 0 }
        """
            .formatted(backend.name()));
    route
        .hsts()
        .ifPresent(hsts ->
            line(
                "  http-after-response set-header Strict-Transport-Security '%s'".formatted(hsts)));
    route.healthCheck().ifPresent(this::addHealthCheck);
    backend
        .servers()
        .forEach((task, ip) -> line("  server %s %s:%d".formatted(task, ip, route.port())));
    route.basicAuth().ifPresent(auth -> addBasicAuth(backend.name(), auth));
  }

  private void addHealthCheck(HaproxyRoute.HealthCheck check) {
    line("  option httpchk");
    line(
        "  http-check send meth GET uri '%s' ver HTTP/1.1 hdr Host %s"
            .formatted(check.path(), check.host()));
    line("  timeout check %s".formatted(check.timeout()));
    line(
        "  default-server check port %d inter %s fastinter 1s downinter 1s rise 1 fall 2"
            .formatted(check.port(), check.interval()));
  }

  /** Ends the backend's section. */
  private void addBasicAuth(String backend, HaproxyRoute.BasicAuth auth) {
    // Hashing blocks other requests, so valid credentials are remembered until the next reload.
    text.append(
        """
          stick-table type binary len 32 size 100 expire 1h
          http-request set-var(txn.login) req.fhdr(authorization,1),sha2
          http-request auth realm '%2$s' unless { var(txn.login),in_table(%1$s) } || { http_auth(%1$s) }
          http-request track-sc0 var(txn.login)
        """
            .formatted(backend, auth.realm()));
    if (auth.removeHeader()) {
      line("  http-request del-header Authorization");
    }
    line("\nuserlist %s".formatted(backend));
    auth.logins()
        .forEach(login -> line("  user '%s' password '%s'".formatted(login.user(), login.hash())));
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
