package org.personalcontainers.manager.heal;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;

/** Reads the copies of files in a brick through the agent on its node. */
@FunctionalInterface
public interface BrickFileSource {
  Duration TIMEOUT = Duration.ofSeconds(10);

  BrickFileReport read(NodeSpec node, BrickFileReport.Query query) throws IOException;

  static BrickFileSource of(Function<NodeSpec, BoundedHttpClient> agents) {
    return (node, query) -> {
      byte[] body = JsonCodec.of(BrickFileReport.Query.class).write(query);
      try (BoundedHttpClient agent = agents.apply(node)) {
        ClientResponse response = agent.call("POST", BrickFileReport.PATH, body, TIMEOUT);
        if (!response.isSuccess()) {
          throw new IOException(response.errorMessage());
        }
        return JsonCodec.large(BrickFileReport.class).read(response.body());
      } catch (DecodeException e) {
        throw new IOException("invalid response: " + e.getMessage(), e);
      }
    };
  }
}
