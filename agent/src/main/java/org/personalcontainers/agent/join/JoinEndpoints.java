package org.personalcontainers.agent.join;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * The only endpoints that unauthenticated clients can call. Requests are parsed strictly, and
 * concurrency is limited to protect small machines.
 */
public final class JoinEndpoints {
  /** Each hello request costs an HMAC computation. */
  private static final int MAX_CONCURRENT_HELLOS = 8;

  private final JoinServer server;
  private final Semaphore helloPermits = new Semaphore(MAX_CONCURRENT_HELLOS);

  JoinEndpoints(JoinServer server) {
    this.server = server;
  }

  public List<AgentRoute> routes() {
    return List.of(
        route(AgentEndpoints.JOIN_HELLO, this::hello), route(AgentEndpoints.JOIN_POLL, this::poll));
  }

  private interface JoinHandler<R> {
    R handle(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
        throws IOException, InterruptedException;
  }

  private static <R> AgentRoute route(ApiEndpoint<?, R> endpoint, JoinHandler<R> handler) {
    return AgentRoute.of(
        endpoint,
        request -> {
          if (!(request.peer() instanceof RemotePeer.Unauthenticated client)) {
            throw new AgentErrorException(
                ErrorCode.FORBIDDEN,
                "only nodes without a cluster certificate can send join requests");
          }
          NodePublicKey key =
              NodePublicKey.fromPeer(client.key())
                  .orElseThrow(
                      () -> new IllegalArgumentException("expected a node key on curve P-256"));
          return handler.handle(request, key, client.exporter());
        });
  }

  private JoinChallenge hello(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
      throws IOException, InterruptedException {
    if (!helloPermits.tryAcquire()) {
      throw new IOException("too many concurrent join requests; try again");
    }
    try {
      JoinHello hello = request.body(AgentEndpoints.JOIN_HELLO);
      Runnable onUnknownKey =
          () -> logRefusal(request, hello, "cannot verify its join key or cluster name");
      return server.challenge(hello, key, exporter, onUnknownKey);
    } finally {
      helloPermits.release();
    }
  }

  private JoinDecision poll(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
      throws InterruptedException {
    JoinPoll poll = request.body(AgentEndpoints.JOIN_POLL);
    JoinDecision decision = server.poll(poll, key, exporter);
    if (decision instanceof JoinDecision.Rejected rejected) {
      logRefusal(request, poll.hello(), rejected.reason());
    }
    return decision;
  }

  private static void logRefusal(ServerRequest request, JoinHello hello, String reason) {
    RefusalLog.PROCESS.record(
        RefusalLog.Reason.JOIN,
        request.origin().map(InetAddress::getHostAddress).orElse("this node"),
        "node " + hello.node().name() + ": " + reason);
  }
}
