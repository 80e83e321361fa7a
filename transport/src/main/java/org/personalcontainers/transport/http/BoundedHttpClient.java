package org.personalcontainers.transport.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;

/**
 * An HTTP client for one server, built on Apache HttpCore. It reuses one connection, sends one
 * request at a time and reconnects when needed. Thread-safe; waiting for other calls counts against
 * the timeout.
 */
public final class BoundedHttpClient implements AutoCloseable {
  /** The default response limit, which is enough for a daemon's largest list. */
  private static final int MAX_BYTES = 16 << 20;

  private static final Set<String> RESERVED_HEADERS =
      Set.of("host", "content-length", "transfer-encoding");

  private final HttpConnector connector;
  private final int maxBytes;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Optional<ClientConnection> current = Optional.empty();
  private volatile boolean closed;

  private BoundedHttpClient(HttpConnector connector, int maxBytes) {
    this.connector = connector;
    this.maxBytes = maxBytes;
  }

  /** Connects on first use. */
  public static BoundedHttpClient unix(Path socket) {
    return unix(socket, MAX_BYTES);
  }

  /**
   * For a process with a small heap.
   *
   * @param maxBytes the response limit; a larger response causes {@link NoResponseException}
   */
  public static BoundedHttpClient unix(Path socket, int maxBytes) {
    return new BoundedHttpClient(HttpConnector.unix(socket), maxBytes);
  }

  /**
   * Connects on first use and sends nothing to an unexpected peer.
   *
   * @param tls called for each new connection, so that the client's identity can change
   */
  public static BoundedHttpClient tls(
      InetSocketAddress address, Supplier<ClusterTls> tls, ExpectedPeer expected) {
    return tls(address, tls, expected, MAX_BYTES);
  }

  /**
   * For a process with a small heap.
   *
   * @param maxBytes the response limit; a larger response causes {@link NoResponseException}
   */
  public static BoundedHttpClient tls(
      InetSocketAddress address, Supplier<ClusterTls> tls, ExpectedPeer expected, int maxBytes) {
    return new BoundedHttpClient(HttpConnector.tls(address, tls, expected), maxBytes);
  }

  /**
   * Calls an endpoint of the agent's API. Fails like {@link #call(String, String, byte[],
   * Duration)}.
   *
   * @throws AgentErrorException if the response is an error
   */
  public <Q, R> R send(ApiCall<Q, R> call, Duration timeout) throws IOException {
    return call(call, timeout).decode(call.endpoint());
  }

  /** Returns the response without checking or decoding it. */
  public ClientResponse call(ApiCall<?, ?> call, Duration timeout) throws IOException {
    return call(call, call.encodeBody(), timeout);
  }

  /** Sends a body that the caller has encoded. */
  public ClientResponse call(ApiCall<?, ?> call, byte[] body, Duration timeout) throws IOException {
    return call(call.endpoint().method(), RequestTarget.of(call).toString(), body, timeout);
  }

  /**
   * Blocks until the whole response has arrived or the timeout expires.
   *
   * @param path the encoded path; see {@link RequestTarget}
   * @throws RequestNotSentException if nothing was sent, so the request can be retried
   * @throws NoResponseException if the request was at least partly sent and its outcome is unknown
   */
  public ClientResponse call(String method, String path, byte[] body, Duration timeout)
      throws IOException {
    return call(method, path, Map.of(), body, timeout);
  }

  /** Sends additional headers, which must not include Host or Content-Length. */
  public ClientResponse call(
      String method, String path, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    ClassicHttpRequest request = request(method, path, headers, body);
    long deadline = System.nanoTime() + timeout.toNanos();
    acquireLock(timeout);
    try {
      ClientConnection connection = connection(deadline, timeout);
      try {
        return call(connection, request, body, deadline, timeout);
      } catch (RequestNotSentException e) {
        // The server can close an idle connection just as it is reused.
        return call(connection(deadline, timeout), request, body, deadline, timeout);
      }
    } finally {
      lock.unlock();
    }
  }

  private ClientResponse call(
      ClientConnection connection,
      ClassicHttpRequest request,
      byte[] body,
      long deadline,
      Duration timeout)
      throws IOException {
    ClientResponse response =
        exchange(
            connection, deadline, timeout, () -> connection.send(request, body).readAll(maxBytes));
    if (!connection.isKeptAlive()) {
      closeConnection();
    }
    return response;
  }

  /**
   * Sends a request on a new connection and returns when the response headers have arrived. The
   * response owns the connection: it does not delay other calls, and the caller must close it.
   * Fails like {@link #call(String, String, byte[], Duration)}.
   *
   * @param timeout the limit for connecting and for the response headers
   */
  public StreamedResponse stream(
      String method, String path, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    ClassicHttpRequest request = request(method, path, headers, body);
    long deadline = System.nanoTime() + timeout.toNanos();
    ClientConnection connection = connector.open(deadline, timeout);
    return exchange(connection, deadline, timeout, () -> connection.send(request, body));
  }

  /** Calls an endpoint that streams its response. */
  public StreamedResponse stream(ApiCall<?, ?> call, Duration timeout) throws IOException {
    String target = RequestTarget.of(call).toString();
    return stream(call.endpoint().method(), target, Map.of(), call.encodeBody(), timeout);
  }

  /** Validates the request to prevent request smuggling. */
  private ClassicHttpRequest request(
      String method, String path, Map<String, String> headers, byte[] body) {
    if (!isToken(method)) {
      throw new IllegalArgumentException("unsupported method: " + method);
    }
    if (!path.startsWith("/")
        || path.chars().anyMatch(character -> character <= ' ' || character >= 127)) {
      throw new IllegalArgumentException("path is not encoded: " + path);
    }
    ClassicHttpRequest request = new BasicClassicHttpRequest(method, null, null, path);
    request.addHeader("Host", connector.host());
    request.addHeader("Content-Length", body.length);
    headers.forEach((name, value) -> {
      if (!isToken(name) || RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
        throw new IllegalArgumentException("invalid or reserved header: " + name);
      }
      if (value.chars().anyMatch(Character::isISOControl)) {
        throw new IllegalArgumentException("header " + name + " contains control characters");
      }
      request.addHeader(name, value);
    });
    return request;
  }

  private static boolean isToken(String text) {
    return !text.isEmpty()
        && text.chars().allMatch(c -> c == '-' || (c < 127 && Character.isLetterOrDigit(c)));
  }

  public ClientResponse get(String path, Duration timeout) throws IOException {
    return call("GET", path, new byte[0], timeout);
  }

  private void acquireLock(Duration timeout) throws RequestNotSentException {
    try {
      if (!lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new RequestNotSentException(
            "timed out after %s waiting for other requests to %s"
                .formatted(format(timeout), connector.endpoint()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RequestNotSentException(
          "interrupted before sending the request to " + connector.endpoint(), e);
    }
  }

  static String format(Duration timeout) {
    return timeout.toMillis() + " ms";
  }

  private <T> T exchange(
      ClientConnection connection,
      long deadline,
      Duration timeout,
      ClientConnection.BlockingCall<T> exchange)
      throws IOException {
    try {
      return ClientConnection.withDeadline(connection.channel(), deadline, exchange);
    } catch (IOException e) {
      connection.close();
      if (e instanceof RequestNotSentException) {
        throw e;
      }
      throw new NoResponseException(
          "no response from "
              + connector.endpoint()
              + (e instanceof SocketTimeoutException
                  ? " within " + format(timeout)
                  : ": " + e.getMessage()),
          e);
    }
  }

  private void closeConnection() {
    current.ifPresent(ClientConnection::close);
    current = Optional.empty();
  }

  private ClientConnection connection(long deadline, Duration timeout)
      throws RequestNotSentException {
    Optional<ClientConnection> reusable = current.filter(ClientConnection::isReusable);
    if (reusable.isPresent()) {
      return reusable.get();
    }
    closeConnection();
    ClientConnection connection = connector.open(deadline, timeout);
    current = Optional.of(connection);
    if (closed) {
      closeConnection();
      throw new RequestNotSentException(
          "the connection to " + connector.endpoint() + " was closed");
    }
    return connection;
  }

  /** Connects if necessary and returns the peer without sending a request. */
  public RemotePeer peer(Duration timeout) throws IOException {
    return connect(timeout).peer();
  }

  /** Connects if necessary and returns the exporter value of the connection. */
  public Optional<TlsChannelBinding> exporter(Duration timeout) throws IOException {
    return connect(timeout).exporter();
  }

  private ClientConnection connect(Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    acquireLock(timeout);
    try {
      return connection(deadline, timeout);
    } finally {
      lock.unlock();
    }
  }

  /** Closes the connection immediately. A call in progress fails. */
  @Override
  public void close() {
    closed = true;
    current.ifPresent(ClientConnection::close);
  }
}
