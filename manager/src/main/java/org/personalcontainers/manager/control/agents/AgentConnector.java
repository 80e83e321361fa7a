package org.personalcontainers.manager.control.agents;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.StreamedResponse;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;

/** Creates clients for agents, and calls the {@link AgentEndpoints}. */
@FunctionalInterface
public interface AgentConnector {
  /** The port on which every agent listens. */
  int PORT = 7671;

  /**
   * Keeps a compromised node from filling the leader's heap. An observation of 50 nodes and 100
   * stacks is less than half this size.
   */
  int MAX_RESPONSE_BYTES = 2 << 20;

  /** The default timeout. It is longer than an agent waits for Docker or for a log line. */
  Duration TIMEOUT = Duration.ofSeconds(30);

  /** Returns a new client, which connects on first use. */
  BoundedHttpClient connect(NodeSpec node);

  /** Sends one request on a new connection. Thread-safe. */
  default <R> R send(NodeSpec node, ApiCall<?, R> call, Duration timeout) throws IOException {
    try (BoundedHttpClient agent = connect(node)) {
      return agent.send(call, timeout);
    }
  }

  default <R> R send(NodeSpec node, ApiCall<?, R> call) throws IOException {
    return send(node, call, TIMEOUT);
  }

  /** Reads a response of limited size from an endpoint that streams it. */
  default byte[] download(NodeSpec node, ApiCall<?, byte[]> call, int maxBytes) throws IOException {
    try (BoundedHttpClient agent = connect(node);
        StreamedResponse file = agent.stream(call, TIMEOUT)) {
      return file.readAll(maxBytes, TIMEOUT).orThrow().body();
    }
  }

  /** Returns empty if the request fails. */
  default <R> Optional<R> trySend(NodeSpec node, ApiCall<?, R> call, Duration timeout) {
    try {
      return Optional.of(send(node, call, timeout));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Asks the reachable nodes in parallel. A node whose request fails is omitted. */
  default <R> SortedMap<NodeName, R> sendToAll(
      PlanningInput input, ApiCall<?, R> call, Duration timeout) {
    SortedMap<NodeName, R> responses = new ConcurrentSkipListMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (NodeSpec node : input.spec().nodes().values()) {
        if (input.status(node.name()).isPresent()) {
          var _ = threads.submit(() -> responses.put(node.name(), send(node, call, timeout)));
        }
      }
    }
    return new TreeMap<>(responses);
  }

  /** Returns the socket address of the agent on the given node. */
  static InetSocketAddress defaultAddress(IpAddress node) {
    return new InetSocketAddress(node.toString(), PORT);
  }

  /**
   * Returns a connector that sends nothing unless the server authenticates as the agent of the
   * expected node.
   */
  static AgentConnector overTls(
      Supplier<ClusterTls> tls, Function<IpAddress, InetSocketAddress> agents) {
    return node ->
        BoundedHttpClient.tls(
            agents.apply(node.address()),
            tls,
            new ExpectedPeer.Member(CertificateRole.AGENT, node.name().toString()),
            MAX_RESPONSE_BYTES);
  }
}
