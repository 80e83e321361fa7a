package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalInt;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.HttpProbe;

/** Sends requests to the ingress of a node. The methods block. */
public interface IngressClient {
  /** Returns the result of {@link HttpProbe#probe}, for the public or the internal entry point. */
  OptionalInt status(NodeSpec node, String host, String path, boolean internal);

  /** Probes the public ports from the agent on another node, or else from this manager. */
  boolean isUp(NodeSpec node, Optional<NodeSpec> from) throws IOException;

  static IngressClient of(AgentConnector agents) {
    return new IngressClient() {
      @Override
      public OptionalInt status(NodeSpec node, String host, String path, boolean internal) {
        if (!internal) {
          return new HttpProbe(new InetSocketAddress(node.address().value(), 443), host, path)
              .probe();
        }
        var call =
            AgentEndpoints.PROBE_INTERNAL_INGRESS
                .with(AgentEndpoints.HTTP_HOST, host)
                .with(AgentEndpoints.HTTP_PATH, path);
        return agents
            .trySend(node, call, AgentConnector.TIMEOUT)
            .flatMap(ProbeResponse::status)
            .map(OptionalInt::of)
            .orElseGet(OptionalInt::empty);
      }

      @Override
      public boolean isUp(NodeSpec node, Optional<NodeSpec> from) throws IOException {
        var call = AgentEndpoints.PROBE_INGRESS.with(AgentEndpoints.ADDRESS, node.address());
        return from.isPresent()
            ? agents.send(from.get(), call).isUp()
            : HttpProbe.isIngressUp(node.address().value(), 80, 443);
      }
    };
  }
}
