package org.personalcontainers.manager.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.RequestTarget;

/** Measures a directory through a node's agent. */
@FunctionalInterface
public interface DirectorySpaceSource {
  /** For contexts without agents. The operation checks the space again before it copies data. */
  DirectorySpaceSource NONE = (_, _) -> Optional.empty();

  /** Returns empty if the agent does not respond. */
  Optional<DirectorySpace> measure(NodeSpec node, HostPath directory);

  static DirectorySpaceSource of(Function<NodeSpec, BoundedHttpClient> agents) {
    return (node, directory) -> {
      String target =
          RequestTarget.of(DirectorySpace.PATH).with("path", directory.value()).toString();
      try (BoundedHttpClient agent = agents.apply(node)) {
        ClientResponse response = agent.call("GET", target, new byte[0], Duration.ofSeconds(4));
        return response.status() == 200
            ? Optional.of(JsonCodec.of(DirectorySpace.class).read(response.body()))
            : Optional.empty();
      } catch (IOException | DecodeException e) {
        return Optional.empty();
      }
    };
  }
}
