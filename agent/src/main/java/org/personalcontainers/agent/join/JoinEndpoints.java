package org.personalcontainers.agent.join;

import java.net.InetAddress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.join.JoinCodecs;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * The only endpoints that unauthenticated clients can call. Requests are parsed strictly, and
 * concurrency is limited to protect small machines.
 */
public final class JoinEndpoints {
  static final String HELLO_PATH = "/v1/join";
  static final String POLL_PATH = "/v1/join/proof";

  /** Each hello request costs an HMAC computation. */
  private static final int MAX_CONCURRENT_HELLOS = 8;

  private final JoinServer server;
  private final Semaphore helloPermits = new Semaphore(MAX_CONCURRENT_HELLOS);

  JoinEndpoints(JoinServer server) {
    this.server = server;
  }

  public SortedMap<String, RequestHandler> handlers() {
    SortedMap<String, RequestHandler> handlers = new TreeMap<>();
    handlers.put("POST " + HELLO_PATH, request -> dispatch(request, this::hello));
    handlers.put("POST " + POLL_PATH, request -> dispatch(request, this::poll));
    return handlers;
  }

  private interface JoinHandler {
    ServerResponse handle(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
        throws InterruptedException;
  }

  private static ServerResponse dispatch(ServerRequest request, JoinHandler handler)
      throws InterruptedException {
    if (!(request.peer() instanceof RemotePeer.Unauthenticated client)) {
      return ServerResponse.error(
          ErrorCode.FORBIDDEN, "only nodes without a cluster certificate can send join requests");
    }
    Optional<NodePublicKey> key = NodePublicKey.fromPeer(client.key());
    if (key.isEmpty()) {
      return ServerResponse.error(
          ErrorCode.BAD_REQUEST, "unsupported node key: expected a key on curve P-256");
    }
    try {
      return handler.handle(request, key.get(), client.exporter());
    } catch (DecodeException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, "invalid join request");
    }
  }

  private ServerResponse hello(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
      throws InterruptedException {
    if (!helloPermits.tryAcquire()) {
      return ServerResponse.error(
          ErrorCode.UNAVAILABLE, "too many concurrent join requests; try again");
    }
    try {
      JoinHello hello = JoinCodecs.HELLO.read(request.body());
      Runnable onUnknownKey =
          () -> logRefusal(request, hello, "cannot verify its join key or cluster name");
      return ServerResponse.json(
          JoinCodecs.CHALLENGE.write(server.challenge(hello, key, exporter, onUnknownKey)));
    } finally {
      helloPermits.release();
    }
  }

  private ServerResponse poll(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
      throws InterruptedException {
    JoinPoll poll = JoinCodecs.POLL.read(request.body());
    JoinDecision decision = server.poll(poll, key, exporter);
    if (decision instanceof JoinDecision.Rejected rejected) {
      logRefusal(request, poll.hello(), rejected.reason());
    }
    return ServerResponse.json(JoinCodecs.DECISION.write(decision));
  }

  private static void logRefusal(ServerRequest request, JoinHello hello, String reason) {
    RefusalLog.PROCESS.record(
        RefusalLog.Reason.JOIN,
        request.origin().map(InetAddress::getHostAddress).orElse("this node"),
        "node " + hello.node().name() + ": " + reason);
  }
}
