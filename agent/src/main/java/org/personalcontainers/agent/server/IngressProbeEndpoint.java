package org.personalcontainers.agent.server;

import java.util.Optional;
import org.personalcontainers.agent.docker.IngressContainer;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.transport.http.HttpProbe;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Sends a health check to the internal entry point, which the leader may be unable to reach. */
public record IngressProbeEndpoint(IngressContainer container) implements RequestHandler {
  @Override
  public ServerResponse handle(ServerRequest request) {
    String host = request.query().getOrDefault("host", "");
    String path = request.query().getOrDefault("path", "/");
    Optional<Integer> status =
        container
            .internalEntryPoint()
            .flatMap(
                address -> new HttpProbe(address, host, path).probe().stream().boxed().findAny());
    return ServerResponse.json(JsonCodec.of(ProbeResponse.class).write(new ProbeResponse(status)));
  }
}
