package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.core.compose.ingress.HaproxyRoute;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.disk.DurableFile;

/**
 * HAProxy's route to the web UI.
 *
 * @param directory the ingress directory
 */
record HaproxyUiBackend(UiRoute route, Path directory) {
  private static final String NAME = "cluster-ui";

  /** Reads the route that the agent installed with the certificates. */
  static Optional<HaproxyUiBackend> load(Path directory) throws IOException {
    return new DurableFile(directory.resolve("ui.json"))
        .read()
        .map(json -> new HaproxyUiBackend(JsonCodec.of(UiRoute.class).read(json), directory));
  }

  void writeCertificates() throws IOException {
    String client = route.client().chain() + route.client().key().value();
    new DurableFile(clientFile()).write(client.getBytes(StandardCharsets.UTF_8));
    new DurableFile(caFile()).write(route.ca().getBytes(StandardCharsets.UTF_8));
  }

  private Path clientFile() {
    return directory.resolve("ui-client.pem");
  }

  private Path caFile() {
    return directory.resolve("ui-ca.pem");
  }

  /** Takes the name on both entry points, because browsers send cookies to every port of a host. */
  String rule(String entryPoint) {
    boolean served = entryPoint.equals(HaproxyRoute.INTERNAL) == route.internal();
    return "  use_backend %s if { var(txn.host) -m str %s }"
        .formatted(served ? NAME : "not-found", route.host());
  }

  /**
   * The health checks only connect, because each would need a new TLS handshake. The hash causes a
   * reload when the key changes.
   */
  String render() {
    StringBuilder text = new StringBuilder();
    text.append(
        """

        # %s
        backend %s
          option http-no-delay
          http-reuse always
          timeout connect 3s
          cookie %s insert indirect secure httponly attr SameSite=Lax
          http-after-response set-header Strict-Transport-Security max-age=%d
          default-server ssl verify required ca-file %s crt %s pool-max-conn 8
          default-server check no-check-ssl inter %ds fastinter 1s rise 1 fall 2 on-marked-down shutdown-sessions
        """
            .formatted(
                route.content().value(),
                NAME,
                UiRoute.COOKIE,
                UiRoute.HSTS_SECONDS,
                caFile(),
                clientFile(),
                route.checkSeconds()));
    route
        .managers()
        .forEach((node, address) ->
            text.append(
                "  server %1$s %2$s cookie %1$s verifyhost %1$s\n"
                    .formatted(node, UiRoute.endpoint(address))));
    // Clients of the internal entry point share the agent's address.
    if (!route.internal()) {
      text.append(
          """
            stick-table type ipv6 size 10k expire 1m store conn_cur,http_req_rate(%ds)
            http-request track-sc0 src
            http-request deny deny_status 429 if { sc_conn_cur(0) gt %d } || { sc_http_req_rate(0) gt %d }
          """
              .formatted(
                  UiRoute.REQUEST_BURST / UiRoute.REQUESTS_PER_SECOND,
                  UiRoute.MAX_OPEN_REQUESTS,
                  UiRoute.REQUEST_BURST));
    }
    return text.toString();
  }
}
