package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * Serves the generated part of HAProxy's configuration, which the haproxy stack requests every
 * second. Returns 204 if HAProxy already runs that version, and 503 if the swarm's state is
 * unknown, so that HAProxy keeps its routes.
 *
 * @param directory the ingress directory, which the container mounts at the same path
 */
record HaproxyConfigEndpoint(Path directory, RoutingSnapshotCache snapshots)
    implements RequestHandler {
  static final String PATH = "/haproxy.cfg";

  private static final Pattern CERTIFICATE = Pattern.compile("certFile: (\\S+)");
  private static final Pattern CHALLENGE_SERVER = Pattern.compile("url: \"http://(\\S+)\"");

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    try {
      return switch (snapshots.forNewPass()) {
        case Fact.Known<RoutingSnapshot>(RoutingSnapshot snapshot) ->
            respond(snapshot, request.header("Loaded-Routes"));
        case Fact.Unknown<RoutingSnapshot>(String reason) ->
            ServerResponse.error(ErrorCode.UNAVAILABLE, reason);
      };
    } catch (IOException e) {
      return ServerResponse.error(
          ErrorCode.UNAVAILABLE, "cannot prepare the certificates: " + e.getMessage());
    }
  }

  private synchronized ServerResponse respond(RoutingSnapshot snapshot, Optional<String> loaded)
      throws IOException {
    String installed =
        new DurableFile(directory.resolve("dynamic/certificates.yml"))
            .read()
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
            .orElse("");
    List<String> certificates = find(CERTIFICATE, installed);
    Path placeholder = directory.resolve("placeholder");
    Path list = directory.resolve("crt-list");
    // The first certificate is served for names that no other one matches.
    String options =
        "crt "
            + TlsIdentity.file(placeholder)
            + (certificates.isEmpty() ? "" : " crt-list " + list);
    Optional<HaproxyUiBackend> ui = HaproxyUiBackend.load(directory);
    String routes =
        HaproxyConfigRenderer.render(
            snapshot, options, find(CHALLENGE_SERVER, installed).stream().findFirst(), ui);
    String version =
        ContentHash.of((certificates + routes).getBytes(StandardCharsets.UTF_8)).value();
    if (loaded.equals(Optional.of(version))) {
      return ServerResponse.noContent();
    }
    if (Files.notExists(TlsIdentity.file(placeholder))) {
      TlsIdentity.selfSigned("placeholder.invalid").store(placeholder);
    }
    if (ui.isPresent()) {
      ui.get().writeCertificates();
    }
    new DurableFile(list)
        .write((String.join("\n", certificates) + "\n").getBytes(StandardCharsets.UTF_8));
    String global =
        """
        global
          set-var proc.routes str(%s)
          # For normalize-uri.
          expose-experimental-directives
          # The key of NAME.crt is in NAME.key.
          ssl-load-extra-del-ext

        """
            .formatted(version);
    return ServerResponse.text(200, global + routes);
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
