package org.personalcontainers.agent.ingress;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Serves ACME HTTP-01 challenge responses, which Traefik forwards to it. The server listens only
 * while a challenge is pending, and only on the address of Docker's bridge, which only this node's
 * containers can reach. Thread-safe.
 */
public final class AcmeChallengeServer implements RequestHandler, AutoCloseable {
  private static final int PORT = 7674;
  private static final String PATH = "/.well-known/acme-challenge/";

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private final int port;
  private final ServerLimits limits;
  private Optional<BoundedHttpServer> server = Optional.empty();
  private volatile SortedMap<ChallengeToken, String> responses = Collections.emptySortedMap();

  public AcmeChallengeServer() {
    this(PORT, REQUEST_TIMEOUT);
  }

  /**
   * Creates a server that does not listen yet.
   *
   * @param port the port, or 0 for any free port
   * @param timeout the time a client has to send its request, and to read the response
   */
  AcmeChallengeServer(int port, Duration timeout) {
    this.port = port;
    this.limits = serverLimits(timeout);
  }

  /** An ACME server validates from several locations at once. Its requests have no body. */
  private static ServerLimits serverLimits(Duration timeout) {
    return new ServerLimits(32, 32, 8 * 1024, 0, 0, 0, timeout, IDLE_TIMEOUT, timeout, timeout);
  }

  /** Replaces the challenge responses. If the address is empty, closes the port. */
  public synchronized void update(
      Optional<String> address, SortedMap<ChallengeToken, String> newResponses) throws IOException {
    responses = newResponses;
    if (address.isEmpty()) {
      close();
    } else {
      listen(InetAddress.ofLiteral(address.get()));
    }
  }

  private void listen(InetAddress address) throws IOException {
    if (server.filter(open -> open.address().getAddress().equals(address)).isEmpty()) {
      close();
      server =
          Optional.of(BoundedHttpServer.plain(new InetSocketAddress(address, port), limits, this));
    }
  }

  synchronized Optional<InetSocketAddress> address() {
    return server.map(BoundedHttpServer::address);
  }

  @Override
  public ServerResponse handle(ServerRequest request) {
    return request.method().equals("GET") && request.path().startsWith(PATH)
        ? respond(request.path().substring(PATH.length()))
        : notFound();
  }

  private ServerResponse respond(String token) {
    return responses.entrySet().stream()
        .filter(entry -> entry.getKey().value().equals(token))
        .findFirst()
        .map(entry -> ServerResponse.text(200, entry.getValue()))
        .orElseGet(AcmeChallengeServer::notFound);
  }

  private static ServerResponse notFound() {
    return ServerResponse.error(ErrorCode.NOT_FOUND, "unknown challenge token");
  }

  @Override
  public synchronized void close() throws IOException {
    if (server.isPresent()) {
      server.get().close();
      server = Optional.empty();
    }
  }
}
