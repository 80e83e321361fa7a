package org.personalcontainers.transport.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.util.Timeout;
import org.personalcontainers.transport.acceptor.SocketDeadline;
import org.personalcontainers.transport.acceptor.Sockets;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;

/**
 * An HttpCore connection to an identified peer. Requests are sent without HttpCore's executor,
 * which does not report whether a failed request was sent.
 */
final class ClientConnection extends DefaultBHttpClientConnection {
  private static final Http1Config LIMITS =
      Http1Config.custom()
          .setBufferSize(8 * 1024)
          .setMaxLineLength(16 * 1024)
          .setMaxHeaderCount(64)
          .build();
  private static final int MAX_INTERIM_RESPONSES = 10;

  /**
   * Shorter than the idle timeout of the servers, so that they do not close the connection during a
   * write.
   */
  private static final Duration MAX_IDLE = Duration.ofSeconds(60);

  private final SocketChannel channel;
  private final RemotePeer peer;
  private final Optional<TlsChannelBinding> exporter;
  private long lastUsedNanos = System.nanoTime();
  private boolean keepAlive = true;

  /** An operation that blocks on a channel. */
  interface BlockingCall<T> {
    T call() throws IOException;
  }

  ClientConnection(
      SocketChannel channel, Socket socket, RemotePeer peer, Optional<TlsChannelBinding> exporter)
      throws IOException {
    super(LIMITS, null, null, null, null, null, new DefaultHttpResponseParserFactory(LIMITS));
    this.channel = channel;
    this.peer = peer;
    this.exporter = exporter;
    bind(socket);
  }

  RemotePeer peer() {
    return peer;
  }

  Optional<TlsChannelBinding> exporter() {
    return exporter;
  }

  SocketChannel channel() {
    return channel;
  }

  /** Returns whether the connection is open and has no unexpected input. */
  boolean isReusable() {
    if (!keepAlive || !channel.isOpen() || System.nanoTime() - lastUsedNanos > MAX_IDLE.toNanos()) {
      return false;
    }
    try {
      awaitInput(Timeout.ONE_MILLISECOND);
      return false;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException;
    }
  }

  /**
   * Runs an operation and closes the channel at the deadline. If the operation succeeds just as the
   * deadline expires, its result is returned and the channel is closed.
   *
   * @throws SocketTimeoutException if the operation fails because of the deadline
   */
  static <T> T withDeadline(SocketChannel channel, long deadlineNanos, BlockingCall<T> operation)
      throws IOException {
    SocketDeadline deadline = SocketDeadline.startNanos(channel, deadlineNanos - System.nanoTime());
    try (deadline) {
      return operation.call();
    } catch (IOException e) {
      if (deadline.isExpired() && !(e instanceof RequestNotSentException)) {
        throw (IOException) new SocketTimeoutException("timed out").initCause(e);
      }
      throw e;
    } finally {
      if (deadline.isExpired()) {
        Sockets.closeQuietly(channel);
      }
    }
  }

  /** Sends a request and reads the response up to its body. */
  StreamedResponse send(ClassicHttpRequest request, byte[] body) throws IOException {
    try {
      sendRequestHeader(request);
      flush();
    } catch (IOException | HttpException e) {
      // A partly written head is not a request.
      throw new RequestNotSentException("connection lost: " + e.getMessage(), e);
    }
    try {
      // A stream is copied in small pieces. One large write needs a direct buffer of its size.
      request.setEntity(new InputStreamEntity(new ByteArrayInputStream(body), body.length, null));
      sendRequestEntity(request);
      flush();
    } catch (IOException | HttpException e) {
      // A server can reject a request without reading all of it, and still sends a response.
      keepAlive = false;
    }
    try {
      return receive(request);
    } catch (HttpException e) {
      throw new IOException("invalid HTTP response: " + e.getMessage(), e);
    }
  }

  private StreamedResponse receive(ClassicHttpRequest request) throws IOException, HttpException {
    for (int interimCount = 0; interimCount < MAX_INTERIM_RESPONSES; interimCount++) {
      ClassicHttpResponse response = receiveResponseHeader();
      // Skip interim responses such as 100 Continue.
      if (response.getCode() >= 200) {
        lastUsedNanos = System.nanoTime();
        keepAlive &=
            DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
                request, response, HttpCoreContext.create());
        if (!MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
          return new StreamedResponse(channel, response, InputStream.nullInputStream(), 0);
        }
        receiveResponseEntity(response);
        return new StreamedResponse(
            channel,
            response,
            response.getEntity().getContent(),
            response.getEntity().getContentLength());
      }
    }
    throw new IOException("too many interim responses");
  }

  boolean isKeptAlive() {
    return keepAlive;
  }

  /** Closes immediately, without a graceful shutdown, and unblocks waiting threads. */
  @Override
  public void close() {
    Sockets.closeQuietly(channel);
  }
}
