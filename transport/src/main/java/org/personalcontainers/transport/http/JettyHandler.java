package org.personalcontainers.transport.http;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.UrlEncoded;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.cert.UiRoute;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.http.ServerConnection.Phase;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Passes Jetty's requests to a {@link RequestHandler}, within the limits for bodies and streams.
 */
final class JettyHandler extends Handler.Abstract {
  /** The JDK copies each write to a native buffer and caches that buffer. */
  private static final int WRITE_CHUNK_BYTES = 16 * 1024;

  /** Such a body needs no reservation, so slow uploads cannot block logins. */
  private static final int SMALL_BODY_BYTES = 512;

  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");

  private final ServerLimits limits;
  private final Predicate<RemotePeer> isMember;
  private final RequestHandler handler;
  private final Semaphore streams;

  /** A body is reserved before it is read. Unauthenticated peers cannot starve members. */
  private final Semaphore memberBodyBytes;

  private final Semaphore unauthenticatedBodyBytes;

  JettyHandler(ServerLimits limits, Predicate<RemotePeer> isMember, RequestHandler handler) {
    this.isMember = isMember;
    this.limits = limits;
    this.handler = handler;
    this.streams = new Semaphore(limits.streams());
    this.memberBodyBytes = new Semaphore(limits.totalBodyBytes());
    this.unauthenticatedBodyBytes =
        new Semaphore(ServerLimits.unauthenticatedShare(limits.totalBodyBytes()));
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    ServerConnection connection = connection(request);
    try {
      connection.runInterruptibly(() -> exchange(request, response, connection));
      connection.enter(Phase.IDLE);
      callback.succeeded();
    } catch (RejectedException e) {
      reject(request, response, callback, e.code, String.valueOf(e.getMessage()));
    } catch (IOException | InterruptedException e) {
      // The client has disconnected or timed out, or the server is closing.
      connection.abort();
      callback.failed(new Request.Handler.AbortException(e));
    } catch (RuntimeException e) {
      // Jetty calls the error handler only if nothing has been sent.
      if (response.isCommitted()) {
        reportBug(e);
      }
      callback.failed(e);
    }
    return true;
  }

  private static ServerConnection connection(Request request) {
    return ServerConnection.of(request.getConnectionMetaData().getConnection().getEndPoint());
  }

  private void exchange(Request request, Response response, ServerConnection connection)
      throws IOException, InterruptedException {
    if (!METHODS.contains(request.getMethod())) {
      response.getHeaders().put(HttpHeader.ALLOW, String.join(", ", METHODS));
      throw new RejectedException(
          ErrorCode.METHOD_NOT_ALLOWED,
          "unsupported method; supported methods are " + String.join(", ", METHODS));
    }
    if (connection.isProxy() && !readClientAddress(request, connection) && isHealthCheck(request)) {
      respond(ServerResponse.noContent(), response, connection);
      return;
    }
    RequestTarget target = target(request.getHttpURI());
    Function<byte[], ServerRequest> withBody =
        body ->
            new ServerRequest(
                request.getMethod(),
                target.path(),
                target.query(),
                body,
                connection.peer(),
                connection.origin(),
                headers(request));
    boolean member =
        isMember.test(connection.peer()) || handler.trusts(withBody.apply(new byte[0]));
    connection.setTrusted(member);
    int length = length(request, member ? limits.bodyBytes() : limits.unauthenticatedBodyBytes());
    Semaphore budget = member ? memberBodyBytes : unauthenticatedBodyBytes;
    int reserved = length > SMALL_BODY_BYTES ? length : 0;
    if (!budget.tryAcquire(reserved)) {
      throw new RejectedException(
          ErrorCode.UNAVAILABLE, "too many large requests in progress; try again later");
    }
    try {
      ServerRequest received = withBody.apply(body(request, length));
      connection.enter(Phase.HANDLER);
      ServerResponse result = handler.handle(received);
      logIfRefused(connection, received, result.status());
      respond(result, response, connection);
    } finally {
      budget.release(reserved);
    }
  }

  /** Only the last address is from the ingress. Returns false if there is none. */
  private static boolean readClientAddress(Request request, ServerConnection connection) {
    String list = String.join(",", request.getHeaders().getValuesList(HttpHeader.X_FORWARDED_FOR));
    try {
      connection.setOrigin(
          InetAddress.ofLiteral(list.substring(list.lastIndexOf(',') + 1).strip()));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The ingress would stop using a server whose health check is rate-limited. */
  private static boolean isHealthCheck(Request request) {
    return UiRoute.HEALTH_PATH.equals(request.getHttpURI().getPath());
  }

  /** Accepts only one form of each path, so that access rules cannot be bypassed. */
  private static RequestTarget target(HttpURI uri) throws RejectedException {
    SortedMap<String, String> query = new TreeMap<>();
    try {
      // Jetty would resolve dot segments, and drop path parameters and fragments.
      RequestTarget.checkPath(uri.getPath());
      String raw = Objects.requireNonNullElse(uri.getQuery(), "");
      if (uri.getPath().contains(";")
          || uri.getFragment() != null
          || raw.chars().anyMatch(character -> character > '~')) {
        throw new IllegalArgumentException("it contains a character that must be encoded");
      }
      UrlEncoded.decodeUtf8To(
          raw,
          0,
          raw.length(),
          (name, value) -> {
            if (name.isEmpty() || query.put(name, value) != null) {
              throw new IllegalArgumentException(
                  "the query has an empty or duplicate parameter name");
            }
          });
      return new RequestTarget(uri.getDecodedPath(), query);
    } catch (IllegalArgumentException e) {
      throw new RejectedException(ErrorCode.BAD_REQUEST, "invalid URL: " + e.getMessage());
    }
  }

  private static int length(Request request, int max) throws RejectedException {
    if (request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING)) {
      throw new RejectedException(
          ErrorCode.BAD_REQUEST, "Transfer-Encoding is not supported; use Content-Length");
    }
    if (request.getLength() > max) {
      throw new RejectedException(
          ErrorCode.TOO_LARGE, "request body is larger than " + max + " bytes");
    }
    return (int) Math.max(0, request.getLength());
  }

  private static byte[] body(Request request, int length) throws IOException {
    byte[] body = new byte[length];
    try {
      if (Content.Source.asInputStream(request).readNBytes(body, 0, length) == length) {
        return body;
      }
    } catch (HttpException.RuntimeException | IOException e) {
      // The client has disconnected or timed out.
    }
    throw new IOException("the request body is incomplete");
  }

  private static Map<String, String> headers(Request request) {
    Map<String, String> headers = new HashMap<>();
    for (var field : request.getHeaders()) {
      headers.merge(
          field.getLowerCaseName(),
          Objects.requireNonNullElse(field.getValue(), ""),
          (first, second) -> first + "," + second);
    }
    return Collections.unmodifiableMap(headers);
  }

  private static void logIfRefused(ServerConnection connection, ServerRequest request, int status) {
    RefusalLog.Reason reason =
        switch (status) {
          case 401 -> RefusalLog.Reason.UNAUTHENTICATED;
          case 403 -> RefusalLog.Reason.FORBIDDEN;
          case 429 -> RefusalLog.Reason.RATE_LIMITED;
          default -> null;
        };
    if (reason != null) {
      connection.logRefusal(
          reason, request.peer().describe() + " sent " + request.method() + " " + request.path());
    }
  }

  private void respond(ServerResponse result, Response response, ServerConnection connection)
      throws IOException, InterruptedException {
    if (result.streamBody().isPresent()) {
      stream(result, response, connection);
      return;
    }
    writeHead(result, response);
    connection.enter(Phase.RESPONSE);
    byte[] body = result.body();
    int at = 0;
    do {
      int length = Math.min(WRITE_CHUNK_BYTES, body.length - at);
      Content.Sink.write(response, at + length == body.length, ByteBuffer.wrap(body, at, length));
      at += length;
    } while (at < body.length);
  }

  private void stream(ServerResponse result, Response response, ServerConnection connection)
      throws IOException, InterruptedException {
    ServerResponse.StreamBody body = result.streamBody().orElseThrow();
    int permits = body instanceof ServerResponse.FileBody ? 0 : 1;
    if (!streams.tryAcquire(permits)) {
      throw new RejectedException(
          ErrorCode.UNAVAILABLE, "too many open streams; close one or try again later");
    }
    try {
      writeHead(result, response);
      StreamOutput direct =
          new StreamOutput(response, connection, body.writeTimeout().orElse(limits.response()));
      direct.send(false, BufferUtil.EMPTY_BUFFER);
      OutputStream out = new BufferedOutputStream(direct);
      body.writeTo(out);
      out.flush();
      direct.send(true, BufferUtil.EMPTY_BUFFER);
    } finally {
      streams.release(permits);
    }
  }

  /** Applies the response deadline to each write, so that a stream can be idle for any time. */
  private static final class StreamOutput extends OutputStream {
    private final Response response;
    private final ServerConnection connection;
    private final Duration timeout;

    StreamOutput(Response response, ServerConnection connection, Duration timeout) {
      this.timeout = timeout;
      this.response = response;
      this.connection = connection;
    }

    void send(boolean last, ByteBuffer data) throws IOException {
      connection.enterResponse(timeout);
      Content.Sink.write(response, last, data);
      connection.enter(Phase.HANDLER);
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int length) throws IOException {
      for (int at = 0; at < length; at += WRITE_CHUNK_BYTES) {
        send(false, ByteBuffer.wrap(data, offset + at, Math.min(WRITE_CHUNK_BYTES, length - at)));
      }
    }
  }

  private static void writeHead(ServerResponse result, Response response) {
    response.setStatus(result.status());
    HttpFields.Mutable headers = response.getHeaders();
    if (result.streamBody().isEmpty() && result.status() != HttpStatus.NO_CONTENT_204) {
      headers.put(HttpHeader.CONTENT_LENGTH, result.body().length);
    }
    if (!result.type().isEmpty()) {
      headers.put(HttpHeader.CONTENT_TYPE, result.type());
      headers.put("X-Content-Type-Options", "nosniff");
    }
    headers.put(HttpHeader.CACHE_CONTROL, "no-store");
    result.headers().forEach(headers::put);
  }

  /** Replaces Jetty's error page, for requests that it cannot parse and for failed handlers. */
  static boolean handleError(Request request, Response response, Callback callback) {
    Object cause = request.getAttribute(ErrorHandler.ERROR_EXCEPTION);
    if (cause instanceof Throwable bug
        && !(bug instanceof HttpException || bug instanceof IOException)) {
      reportBug(bug);
      String message = "internal server error; see the server log for details";
      respondAndClose(request, response, callback, ErrorCode.INTERNAL, message);
    } else if (response.getStatus() == 414 || response.getStatus() == 431) {
      String message = "the URL or the headers are too large";
      reject(request, response, callback, ErrorCode.HEADERS_TOO_LARGE, message);
    } else {
      String message = "invalid HTTP request: " + request.getAttribute(ErrorHandler.ERROR_MESSAGE);
      reject(request, response, callback, ErrorCode.BAD_REQUEST, message);
    }
    return true;
  }

  private static void reportBug(Throwable bug) {
    Thread thread = Thread.currentThread();
    thread.getUncaughtExceptionHandler().uncaughtException(thread, bug);
  }

  private static void reject(
      Request request, Response response, Callback callback, ErrorCode code, String message) {
    if (code == ErrorCode.UNAVAILABLE) {
      connection(request).logRefusal(RefusalLog.Reason.OVERLOADED, message);
    } else if (code != ErrorCode.METHOD_NOT_ALLOWED) {
      // An unsupported method is routine: Traefik's Docker client tries HEAD before GET.
      connection(request).logRefusal(RefusalLog.Reason.INVALID_REQUEST, message);
    }
    respondAndClose(request, response, callback, code, message);
  }

  private static void respondAndClose(
      Request request, Response response, Callback callback, ErrorCode code, String message) {
    ServerConnection connection = connection(request);
    ServerResponse error = ServerResponse.error(code, message).withHeader("Connection", "close");
    writeHead(error, response);
    connection.enter(Phase.RESPONSE);
    response.write(
        true,
        ByteBuffer.wrap(error.body()),
        Callback.from(() -> connection.enter(Phase.CLOSING), callback));
  }

  /** Thrown for a request that is invalid or exceeds a limit. */
  private static final class RejectedException extends IOException {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    RejectedException(ErrorCode code, String message) {
      super(message);
      this.code = code;
    }
  }
}
