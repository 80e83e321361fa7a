package org.personalcontainers.transport.acceptor;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Adds mutual TLS 1.3 in front of a third-party protocol, and passes on only clients that the TLS
 * context accepts. Each handshake has its own thread and a deadline, so a slow client blocks no
 * others. The number of pending handshakes is limited. At the limit, the oldest one from the
 * address with the most is dropped.
 */
public final class MutualTlsAcceptor implements AutoCloseable {
  /**
   * The limits for pending handshakes.
   *
   * @param perAddress further connections from the same address are closed immediately
   * @param handshakeTimeout the time allowed from connecting to authentication
   */
  public record Limits(int total, int perAddress, Duration handshakeTimeout) {
    public static final Limits DEFAULT = new Limits(32, 8, Duration.ofSeconds(5));
  }

  /** The source of incoming connections. */
  @FunctionalInterface
  public interface SocketSource {
    /** Blocks until a client connects. Throws once the source is closed. */
    Socket accept() throws IOException;
  }

  private final SocketSource source;
  private final Supplier<SSLContext> tls;
  private final Duration handshakeTimeout;
  private final PendingHandshakes pending;
  private final LinkedBlockingQueue<Optional<SSLSocket>> authenticated =
      new LinkedBlockingQueue<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile boolean closed;

  private MutualTlsAcceptor(SocketSource source, Supplier<SSLContext> tls, Limits limits) {
    this.source = source;
    this.tls = tls;
    this.handshakeTimeout = limits.handshakeTimeout();
    this.pending = new PendingHandshakes(limits);
  }

  /**
   * Starts accepting connections. The caller remains responsible for closing the source.
   *
   * @param tls called for each connection, because the identity can change
   */
  public static MutualTlsAcceptor start(
      SocketSource source, Supplier<SSLContext> tls, Limits limits) {
    MutualTlsAcceptor acceptor = new MutualTlsAcceptor(source, tls, limits);
    Thread.ofVirtual().name("tls-acceptor").start(acceptor::acceptLoop);
    return acceptor;
  }

  /** Blocks until the next client is authenticated. */
  public SSLSocket next() throws IOException {
    try {
      Optional<SSLSocket> next = closed ? Optional.empty() : authenticated.take();
      return next.orElseThrow(() -> new SocketException("the TLS acceptor is closed"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a connection");
    }
  }

  private void acceptLoop() {
    while (!closed) {
      try {
        Socket client = source.accept();
        pending
            .register(client)
            .ifPresentOrElse(
                slot ->
                    Thread.ofVirtual().name("tls-acceptor").start(() -> authenticate(client, slot)),
                () ->
                    PendingHandshakes.refuse(
                        client,
                        RefusalLog.Reason.CONNECTION_LIMIT,
                        "too many pending TLS handshakes"));
        if (closed) {
          pending.closeAll();
        }
      } catch (IOException e) {
        if (!closed) {
          PendingHandshakes.backOff();
        }
      }
    }
    stopped.countDown();
  }

  private void authenticate(Socket client, PendingHandshakes.Slot slot) {
    SocketDeadline deadline = SocketDeadline.start(client, handshakeTimeout);
    try {
      SSLSocket member = handshake(client, slot, deadline);
      if (!deadline.isExpired() && !client.isClosed()) {
        enqueue(member);
      }
    } catch (IOException | RuntimeException e) {
      // Malformed certificates can cause unexpected exceptions in their parsers. The client gets
      // no explanation.
      if (deadline.isExpired()) {
        PendingHandshakes.refuse(client, RefusalLog.Reason.TIMEOUT, "the TLS handshake timed out");
      } else if (e instanceof SocketException || closed) {
        // The connection was evicted or reset.
        Sockets.closeQuietly(client);
      } else {
        PendingHandshakes.refuse(
            client, RefusalLog.Reason.TLS_HANDSHAKE, String.valueOf(e.getMessage()));
      }
    }
  }

  /** After this returns, neither the deadline nor an eviction can close the socket. */
  private SSLSocket handshake(Socket client, PendingHandshakes.Slot slot, SocketDeadline deadline)
      throws IOException {
    try (slot;
        deadline) {
      client.setTcpNoDelay(true);
      SSLSocket member = wrap(client);
      member.startHandshake();
      return member;
    }
  }

  private SSLSocket wrap(Socket client) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            tls.get()
                .getSocketFactory()
                .createSocket(
                    client, client.getInetAddress().getHostAddress(), client.getPort(), true);
    socket.setUseClientMode(false);
    socket.setNeedClientAuth(true);
    socket.setEnabledProtocols(new String[] {"TLSv1.3"});
    return socket;
  }

  private void enqueue(SSLSocket member) throws IOException {
    authenticated.add(Optional.of(member));
    if (closed) {
      member.close();
    }
  }

  /** Stops accepting connections. Authenticated connections stay open. */
  @Override
  public void close() {
    closed = true;
    pending.closeAll();
    authenticated.add(Optional.empty());
  }

  /**
   * Waits until the accept loop has ended. Call this after closing the acceptor and its source: a
   * closed server socket keeps its port until the blocked {@code accept} call has returned.
   */
  public void awaitStopped() {
    try {
      boolean _ = stopped.await(5, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The connections that have not completed the TLS handshake. */
  private static final class PendingHandshakes {
    private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(100);

    private final MutualTlsAcceptor.Limits limits;
    private final SequencedMap<Socket, InetAddress> pending = new LinkedHashMap<>();

    PendingHandshakes(MutualTlsAcceptor.Limits limits) {
      this.limits = limits;
    }

    /** A slot that is held until it is closed. */
    interface Slot extends AutoCloseable {
      @Override
      void close();
    }

    /**
     * Returns empty if the address has reached its limit, or if all slots are taken and no other
     * address has more.
     */
    synchronized Optional<Slot> register(Socket client) {
      InetAddress address = client.getInetAddress();
      if (countFrom(address) == limits.perAddress() || !ensureCapacity(address)) {
        return Optional.empty();
      }
      pending.put(client, address);
      return Optional.of(() -> unregister(client));
    }

    private int countFrom(InetAddress address) {
      return Collections.frequency(pending.values(), address);
    }

    /**
     * Evicts the oldest connection of the address that has the most, so that a flooding client
     * displaces only other flooding clients.
     */
    private boolean ensureCapacity(InetAddress newAddress) {
      if (pending.size() < limits.total()) {
        return true;
      }
      int max = pending.values().stream().mapToInt(this::countFrom).max().orElse(0);
      if (max <= countFrom(newAddress)) {
        return false;
      }
      Socket evicted =
          pending.entrySet().stream()
              .filter(entry -> countFrom(entry.getValue()) == max)
              .map(Map.Entry::getKey)
              .findFirst()
              .orElseThrow();
      unregister(evicted);
      refuse(evicted, RefusalLog.Reason.CONNECTION_LIMIT, "closed to make room for another client");
      return true;
    }

    private synchronized void unregister(Socket client) {
      pending.remove(client);
    }

    synchronized void closeAll() {
      pending.keySet().forEach(Sockets::closeQuietly);
      pending.clear();
    }

    static void refuse(Socket client, RefusalLog.Reason reason, String detail) {
      RefusalLog.PROCESS.record(
          reason,
          client.getInetAddress().getHostAddress(),
          "port " + client.getLocalPort() + ": " + detail);
      Sockets.closeQuietly(client);
    }

    /**
     * Pauses after a failed accept. Most likely the process is out of file descriptors, or the
     * source is closed.
     */
    static void backOff() {
      LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
    }
  }
}
