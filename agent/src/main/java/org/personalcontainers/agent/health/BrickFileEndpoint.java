package org.personalcontainers.agent.health;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.gluster.host.BrickFileReader;
import org.personalcontainers.transport.disk.IoErrorText;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Reports the copies of files in a brick, from which the manager finds those in split-brain. */
public record BrickFileEndpoint(Path root) implements RequestHandler {
  @Override
  public ServerResponse handle(ServerRequest request) {
    try {
      BrickFileReport.Query query = JsonCodec.of(BrickFileReport.Query.class).read(request.body());
      BrickFileReport report =
          BrickFileReader.read(root, new ProcessCommandRunner(List.of()), query);
      return ServerResponse.json(JsonCodec.large(BrickFileReport.class).write(report));
    } catch (DecodeException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, "invalid request: " + e.getMessage());
    } catch (IOException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, IoErrorText.of(e));
    }
  }
}
