package org.personalcontainers.agent.docker;

import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Handles GET /v1/docker-volumes, which lists the named volumes of this node. */
public record DockerVolumeEndpoint(DockerVolumeReader reader) implements RequestHandler {
  @Override
  public ServerResponse handle(ServerRequest request) {
    return switch (reader.list("true".equals(request.query().get("sizes")))) {
      case Fact.Known<DockerVolumes>(DockerVolumes volumes) ->
          ServerResponse.json(JsonCodec.large(DockerVolumes.class).write(volumes));
      case Fact.Unknown<DockerVolumes>(String reason) ->
          ServerResponse.error(ErrorCode.UNAVAILABLE, reason);
    };
  }
}
