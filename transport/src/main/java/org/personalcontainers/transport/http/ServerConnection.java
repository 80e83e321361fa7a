package org.personalcontainers.transport.http;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.transport.acceptor.SocketDeadline;
import org.personalcontainers.transport.identity.RemotePeer;

/** The server side of a connection. It handles one request at a time within the server's limits. */
final class ServerConnection implements Runnable {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
  private static final int MAX_DRAIN_BYTES = 256 * 1024;
  static final int WRITE_CHUNK_BYTES = 16 * 1024;

  private final SocketChannel channel;
  private final DuplexStream.Opener opener;
  private final ServerLimits limits;
  private final BodyBudget budget;
  private final RequestHandler handler;
  private volatile boolean authenticated;

  ServerConnection(
      SocketChannel channel,
      DuplexStream.Opener opener,
      ServerLimits limits,
      BodyBudget budget,
      RequestHandler handler) {
    this.channel = channel;
    this.opener = opener;
    this.limits = limits;
    this.budget = budget;
    this.handler = handler;
  }

  @Override
  public void run() {
    try (channel) {
      serve(openStream());
    } catch (IOException e) {
      // The peer disconnected, timed out or was rejected, so no response can be sent.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Aborts the connection. The peer has been notified when this returns. */
  void abort() {
    try {
      // A channel that another thread is blocked on is closed only after that thread returns.
      channel.shutdownOutput();
    } catch (IOException e) {
      // The channel was already closed or never opened.
    }
    ClientConnection.closeQuietly(channel);
  }

  /** Returns whether the peer has a cluster certificate or uses a Unix socket. */
  boolean isAuthenticated() {
    return authenticated;
  }

  private static boolean isAuthenticated(RemotePeer peer) {
    return switch (peer) {
      case RemotePeer.Certified member -> true;
      case RemotePeer.LocalUser user -> true;
      case RemotePeer.Unauthenticated unauthenticated -> false;
      case RemotePeer.Anonymous anonymous -> false;
    };
  }

  private DuplexStream openStream() throws IOException {
    try (SocketDeadline _ = SocketDeadline.start(channel, limits.handshake())) {
      DuplexStream duplex = opener.open(channel);
      authenticated = isAuthenticated(duplex.peer());
      return duplex;
    } catch (RuntimeException e) {
      // Malformed certificates can cause unexpected exceptions. Unauthenticated clients must not
      // be able to flood the log with them.
      throw new IOException("cannot identify the peer", e);
    }
  }

  private void serve(DuplexStream duplex) throws IOException, InterruptedException {
    ConnectionInput in = new ConnectionInput(duplex.in());
    try {
      boolean more = true;
      while (more && awaitRequest(in)) {
        more = exchange(in, duplex);
      }
    } catch (MalformedHttpException e) {
      reject(duplex, in, e);
    }
    try (SocketDeadline _ = SocketDeadline.start(channel, CLOSE_TIMEOUT)) {
      duplex.close();
    }
  }

  private boolean awaitRequest(ConnectionInput in) throws IOException {
    try (SocketDeadline _ = SocketDeadline.start(channel, limits.idle())) {
      return in.hasMore();
    }
  }

  private boolean exchange(ConnectionInput in, DuplexStream duplex)
      throws IOException, InterruptedException {
    SocketDeadline requestDeadline = SocketDeadline.start(channel, limits.request());
    try (requestDeadline) {
      HttpRequestReader.ParsedHead head =
          new HttpRequestReader(in, limits, duplex.peer()).readHead();
      try (BodyBudget.Reservation _ = budget.reserve(duplex.peer(), head.length())) {
        sendContinue(head, in, duplex);
        ServerRequest request = head.with(in.readExactly(head.length()), duplex.peer(), origin());
        requestDeadline.close();
        respond(duplex, handle(request, duplex), head.keepAlive());
      }
      return head.keepAlive();
    }
  }

  private Optional<InetAddress> origin() throws IOException {
    return channel.getRemoteAddress() instanceof InetSocketAddress internet
        ? Optional.of(internet.getAddress())
        : Optional.empty();
  }

  /** Some clients wait for 100 Continue before they send a large body. */
  private static void sendContinue(
      HttpRequestReader.ParsedHead head, ConnectionInput in, DuplexStream duplex)
      throws IOException {
    if (head.expectsContinue() && !in.hasBuffered()) {
      duplex.out().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      duplex.out().flush();
    }
  }

  private ServerResponse handle(ServerRequest request, DuplexStream duplex)
      throws IOException, InterruptedException {
    try {
      return handler.handle(request);
    } catch (RuntimeException e) {
      respond(
          duplex,
          ServerResponse.text(500, "internal server error; see the server log for details"),
          false);
      throw e;
    }
  }

  private void respond(DuplexStream duplex, ServerResponse response, boolean keepAlive)
      throws IOException {
    try (SocketDeadline _ = SocketDeadline.start(channel, limits.response())) {
      OutputStream out = duplex.out();
      out.write(head(response, keepAlive));
      byte[] body = response.body();
      // Write in chunks: the JDK copies each write to a native buffer and caches that buffer.
      for (int at = 0; at < body.length; at += WRITE_CHUNK_BYTES) {
        out.write(body, at, Math.min(WRITE_CHUNK_BYTES, body.length - at));
      }
      out.flush();
    }
  }

  private static byte[] head(ServerResponse response, boolean keepAlive) {
    StringBuilder head = new StringBuilder(160);
    head.append("HTTP/1.1 ").append(response.status()).append(' ');
    head.append(response.status() < 400 ? "OK" : "No").append("\r\n");
    if (response.status() != 204) {
      head.append("Content-Length: ").append(response.body().length).append("\r\n");
    }
    if (!response.type().isEmpty()) {
      head.append("Content-Type: ").append(response.type()).append("\r\n");
      head.append("X-Content-Type-Options: nosniff\r\n");
    }
    response.headers().forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
    head.append("Cache-Control: no-store\r\n");
    head.append(keepAlive ? "\r\n" : "Connection: close\r\n\r\n");
    return head.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Drains the input briefly after responding, so that a client that is still sending receives the
   * error.
   */
  private void reject(DuplexStream duplex, ConnectionInput in, MalformedHttpException reason)
      throws IOException {
    respond(duplex, ServerResponse.text(reason.status(), reason.getMessage() + "\n"), false);
    try (SocketDeadline _ = SocketDeadline.start(channel, CLOSE_TIMEOUT)) {
      duplex.shutdownOutput();
      for (int drained = 0; drained < MAX_DRAIN_BYTES && in.hasMore(); drained++) {
        in.next();
      }
    }
  }
}
