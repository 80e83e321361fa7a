package org.personalcontainers.agent.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * Connects to join servers over TLS, without cluster certificates.
 *
 * @param configuredAddress this node's address, or empty to use the source address of the route to
 *     the server
 */
record TlsJoinConnector(Supplier<ClusterTls> tls, Optional<IpAddress> configuredAddress)
    implements JoinConnector {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** The server is not authenticated yet. The largest valid response contains two certificates. */
  private static final int MAX_BYTES = 64 * 1024;

  /** Used if the server sends no Retry-After header. */
  private static final Duration DEFAULT_RETRY_AFTER = Duration.ofSeconds(1);

  @Override
  public JoinConnection connect(AgentAddress contact) throws IOException {
    InetSocketAddress address = new InetSocketAddress(contact.host(), contact.port());
    if (address.isUnresolved()) {
      throw new IOException("cannot resolve host " + contact.host());
    }
    var client = BoundedHttpClient.tls(address, tls, new ExpectedPeer.AnyKey(), MAX_BYTES);
    try {
      if (client.peer(CONNECT_TIMEOUT)
          instanceof RemotePeer.Unauthenticated(PublicKey key, var _, TlsChannelBinding exporter)) {
        return new TlsConnection(client, toNodeKey(key, contact), exporter);
      }
      throw new IOException("the server at " + contact + " did not present a node key");
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  private static NodePublicKey toNodeKey(PublicKey presented, AgentAddress contact)
      throws IOException {
    return NodePublicKey.fromPeer(presented)
        .orElseThrow(() ->
            new IOException(
                "the server at %s presented an unsupported key; check that join.yml specifies an agent's port"
                    .formatted(contact)));
  }

  private record TlsConnection(
      BoundedHttpClient client, NodePublicKey serverKey, TlsChannelBinding exporter)
      implements JoinConnection {
    @Override
    public JoinChallenge hello(JoinHello hello, Duration timeout) throws IOException {
      return send(AgentEndpoints.JOIN_HELLO.call(hello), timeout);
    }

    @Override
    public JoinDecision poll(JoinPoll poll, Duration timeout) throws IOException {
      return send(AgentEndpoints.JOIN_POLL.call(poll), timeout);
    }

    private <R> R send(ApiCall<?, R> call, Duration timeout) throws IOException {
      ClientResponse response = client.call(call, timeout);
      if (response.status() == 429) {
        throw new JoinRateLimitedException(response.retryAfter().orElse(DEFAULT_RETRY_AFTER));
      }
      if (!response.isSuccess()) {
        // The text of an unauthenticated server must not reach the log.
        throw new IOException("the join server returned status " + response.status());
      }
      return response.decode(call.endpoint());
    }

    @Override
    public void close() {
      client.close();
    }
  }

  @Override
  public Optional<IpAddress> localAddress(AgentAddress contact) {
    return configuredAddress.isPresent() ? configuredAddress : sourceAddressFor(contact);
  }

  /** Returns the source address of the route to the contact, without sending a packet. */
  private static Optional<IpAddress> sourceAddressFor(AgentAddress contact) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(InetAddress.getByName(contact.host()), contact.port());
      return Optional.of(socket.getLocalAddress())
          .filter(local -> !local.isAnyLocalAddress() && !local.isLinkLocalAddress())
          .map(local -> new IpAddress(local.getHostAddress()));
    } catch (UnknownHostException | SocketException | UncheckedIOException e) {
      return Optional.empty();
    }
  }
}
