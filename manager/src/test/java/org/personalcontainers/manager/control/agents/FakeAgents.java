package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.transport.http.BoundedHttpClient;

/** Agents whose endpoints a test implements. Other requests go to a socket, if one is set. */
public final class FakeAgents implements AgentConnector {
  private final Map<ApiEndpoint<?, ?>, Handler<?, ?>> handlers = new ConcurrentHashMap<>();
  private volatile Path socket = Path.of("/nonexistent/agent.sock");

  /** Implements one endpoint for all nodes. */
  @FunctionalInterface
  public interface Handler<Q, R> {
    R handle(NodeSpec node, ApiCall<Q, R> call) throws IOException;
  }

  public <Q, R> FakeAgents on(ApiEndpoint<Q, R> endpoint, Handler<Q, R> handler) {
    handlers.put(endpoint, handler);
    return this;
  }

  public static <T> T parameter(ApiCall<?, ?> call, ApiParameter<T> parameter) {
    return parameter.parse(Objects.requireNonNull(call.query().get(parameter.name())));
  }

  public void setSocket(Path agentSocket) {
    socket = agentSocket;
  }

  @Override
  public BoundedHttpClient connect(NodeSpec node) {
    return BoundedHttpClient.unix(socket);
  }

  @Override
  @SuppressWarnings("unchecked") // The method "on" pairs each endpoint with a handler of its types.
  public <R> R send(NodeSpec node, ApiCall<?, R> call, Duration timeout) throws IOException {
    Handler<Object, R> handler = (Handler<Object, R>) handlers.get(call.endpoint());
    return handler == null
        ? AgentConnector.super.send(node, call, timeout)
        : handler.handle(node, (ApiCall<Object, R>) call);
  }
}
