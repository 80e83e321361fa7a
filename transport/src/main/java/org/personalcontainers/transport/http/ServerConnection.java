package org.personalcontainers.transport.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.eclipse.jetty.io.CyclicTimeout;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * An accepted connection with its peer and its deadline. Jetty has only an idle timeout, which a
 * client can evade by sending one byte at a time, so each phase has a fixed deadline instead.
 */
final class ServerConnection {
  /** What the server is waiting for. */
  enum Phase {
    HANDSHAKE,
    IDLE,
    REQUEST,
    /** Has no deadline. A handler limits its own time. */
    HANDLER,
    RESPONSE,
    /** The last phase. It gives a client that is still sending the time to read the response. */
    CLOSING
  }

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  private final SocketChannel channel;
  private final ServerLimits limits;
  private final Consumer<ServerConnection> onClose;
  private final int port;
  private final CyclicTimeout deadline;
  private volatile Optional<InetAddress> origin;
  private volatile boolean proxy;
  private volatile RemotePeer peer = new RemotePeer.Anonymous();
  private volatile Phase phase = Phase.HANDSHAKE;
  private volatile boolean closed;
  private volatile boolean trusted;
  private volatile @Nullable EndPoint endPoint;
  private @Nullable Thread worker;

  ServerConnection(
      SocketChannel channel,
      ServerLimits limits,
      Scheduler scheduler,
      Consumer<ServerConnection> onClose)
      throws IOException {
    this.channel = channel;
    this.limits = limits;
    this.onClose = onClose;
    channel.configureBlocking(false);
    if (channel.getRemoteAddress() instanceof InetSocketAddress remote) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      this.origin = Optional.of(remote.getAddress());
      this.port = channel.socket().getLocalPort();
    } else {
      UnixDomainPrincipal principal = channel.getOption(ExtendedSocketOptions.SO_PEERCRED);
      this.peer = new RemotePeer.LocalUser(principal.user().getName(), principal.group().getName());
      this.origin = Optional.empty();
      this.port = 0;
    }
    this.deadline =
        new CyclicTimeout(scheduler) {
          @Override
          public void onTimeoutExpired() {
            expire();
          }
        };
  }

  /** Returns the connection that a plain or TLS end point belongs to. */
  static ServerConnection of(EndPoint endPoint) {
    return endPoint instanceof EndPoint.Wrapper tls
        ? of(tls.unwrap())
        : ((SocketEndPoint) endPoint).owner();
  }

  EndPoint newEndPoint(ManagedSelector selector, SelectionKey key) {
    EndPoint created = new SocketEndPoint(selector, key);
    endPoint = created;
    return created;
  }

  private final class SocketEndPoint extends SocketChannelEndPoint {
    SocketEndPoint(ManagedSelector selector, SelectionKey key) {
      super(channel, selector, key, deadline.getScheduler());
    }

    ServerConnection owner() {
      return ServerConnection.this;
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
      int filled = super.fill(buffer);
      if (filled > 0 && phase == Phase.IDLE) {
        enter(Phase.REQUEST);
      }
      return filled;
    }

    @Override
    protected void doShutdownOutput() {
      enter(Phase.CLOSING);
      super.doShutdownOutput();
    }

    @Override
    public void onClose(Throwable cause) {
      release();
      super.onClose(cause);
    }
  }

  /** Returns whether the ingress opened this connection. */
  boolean isProxy() {
    return proxy;
  }

  void markProxy() {
    proxy = true;
  }

  /** Attributes a connection of the ingress to the client of its current request. */
  void setOrigin(InetAddress client) {
    origin = Optional.of(client);
  }

  /** Returns the client's address, or empty on a Unix socket. */
  Optional<InetAddress> origin() {
    return origin;
  }

  RemotePeer peer() {
    return peer;
  }

  /** Returns whether the last request had valid credentials. */
  boolean isTrusted() {
    return trusted;
  }

  void setTrusted(boolean value) {
    trusted = value;
  }

  /** Sets the peer after the TLS handshake. */
  void identify(RemotePeer identified) {
    peer = identified;
    enter(Phase.IDLE);
  }

  /** Starts a phase and replaces the deadline of the previous one. */
  synchronized void enter(Phase next) {
    if (closed || phase == Phase.CLOSING) {
      return;
    }
    phase = next;
    switch (next) {
      case HANDSHAKE -> expireIn(limits.handshake());
      case IDLE -> expireIn(limits.idle());
      case REQUEST -> expireIn(limits.request());
      case HANDLER -> deadline.cancel();
      case RESPONSE -> expireIn(limits.response());
      case CLOSING -> expireIn(CLOSE_TIMEOUT);
    }
  }

  /** Starts the response phase with a deadline other than the server's. */
  synchronized void enterResponse(Duration timeout) {
    enter(Phase.RESPONSE);
    if (!closed && phase == Phase.RESPONSE) {
      expireIn(timeout);
    }
  }

  private void expireIn(Duration timeout) {
    deadline.schedule(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void expire() {
    switch (phase) {
      case HANDSHAKE -> logRefusal(RefusalLog.Reason.TIMEOUT, "the TLS handshake timed out");
      case REQUEST -> logRefusal(RefusalLog.Reason.TIMEOUT, "the request was sent too slowly");
      case HANDLER -> {
        // The deadline expired while it was being canceled.
        return;
      }
      case IDLE, RESPONSE, CLOSING -> {}
    }
    abort();
  }

  /** Does nothing on a closed connection, so that one refusal is not counted twice. */
  void logRefusal(RefusalLog.Reason reason, String detail) {
    if (!closed) {
      RefusalLog.PROCESS.record(
          reason,
          origin.map(InetAddress::getHostAddress).orElseGet(peer::describe),
          origin.isPresent() ? "port " + port + ": " + detail : detail);
    }
  }

  /** Code that can block for a long time. */
  interface BlockingTask {
    void run() throws IOException, InterruptedException;
  }

  /** Runs a task on this thread, and interrupts it if the connection is closed. */
  void runInterruptibly(BlockingTask task) throws IOException, InterruptedException {
    synchronized (this) {
      if (closed) {
        throw new IOException("the connection is closed");
      }
      worker = Thread.currentThread();
    }
    try {
      task.run();
    } finally {
      synchronized (this) {
        worker = null;
      }
      // Jetty goes on to use this thread.
      boolean _ = Thread.interrupted();
    }
  }

  /** Closes the connection at once. The peer has been notified when this returns. */
  void abort() {
    release();
    try {
      // The selector closes a registered channel only on its next pass.
      channel.shutdownOutput();
    } catch (IOException e) {
      // The channel was already closed.
    }
    IO.close(endPoint);
    IO.close(channel);
  }

  private void release() {
    synchronized (this) {
      closed = true;
      deadline.destroy();
      if (worker != null && !worker.equals(Thread.currentThread())) {
        worker.interrupt();
      }
    }
    onClose.accept(this);
  }
}
