package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.acceptor.MutualTlsAcceptor;
import org.personalcontainers.transport.acceptor.SocketDeadline;
import org.personalcontainers.transport.acceptor.Sockets;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * The Raft transport over TCP with mutual TLS 1.3. It accepts only managers of this cluster, and
 * verifies that an outbound connection reaches the intended member.
 */
public final class TlsRaftTransport implements RaftTransport {
  /**
   * The connection limits and timeouts.
   *
   * @param connections the maximum number of inbound connections
   * @param acceptor the limits for connections that are not authenticated yet
   * @param readTimeout the time without data after which a connection is closed; heartbeats are
   *     much more frequent
   */
  public record Limits(int connections, MutualTlsAcceptor.Limits acceptor, Duration readTimeout) {
    public static final Limits DEFAULT =
        new Limits(32, MutualTlsAcceptor.Limits.DEFAULT, Duration.ofSeconds(10));
  }

  /** A running machine accepts a TCP connection immediately, however busy it is. */
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  private static final int BACKLOG = 16;
  private static final RequestHandler NOT_STARTED =
      (subject, request) ->
          CompletableFuture.failedFuture(new IOException("the Raft store has not started yet"));

  /** A connection to a member, or an attempt to open one. */
  private record Outbound(MemberAddress address, CompletableFuture<RaftConnection> connection) {
    boolean isUsableFor(MemberAddress target) {
      boolean dead =
          connection.isDone()
              && (connection.isCompletedExceptionally() || connection.join().isClosed());
      return address.equals(target) && !dead;
    }

    void close() {
      CompletableFuture<?> ignored = connection.thenAccept(RaftConnection::close);
    }
  }

  private final ServerSocket serverSocket;
  private final MutualTlsAcceptor acceptor;
  private final Supplier<ClusterTls> tls;
  private final Limits limits;
  private final Semaphore connectionPermits;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<MemberId, Outbound> outbound = new ConcurrentHashMap<>();
  private final Set<Socket> inbound = ConcurrentHashMap.newKeySet();
  private volatile RequestHandler handler = NOT_STARTED;
  private volatile Map<MemberId, MemberAddress> known = Map.of();

  private TlsRaftTransport(ServerSocket serverSocket, Supplier<ClusterTls> tls, Limits limits) {
    this.serverSocket = serverSocket;
    this.tls = tls;
    this.limits = limits;
    this.connectionPermits = new Semaphore(limits.connections());
    this.acceptor =
        MutualTlsAcceptor.start(
            serverSocket::accept, () -> managersOnly(tls.get()), limits.acceptor());
  }

  /**
   * Starts listening.
   *
   * @param tls called for each connection, because the identity can change
   */
  public static TlsRaftTransport open(
      InetSocketAddress address, Supplier<ClusterTls> tls, Limits limits) throws IOException {
    ServerSocket serverSocket = new ServerSocket();
    serverSocket.setReuseAddress(true);
    try {
      bind(serverSocket, address);
    } catch (IOException e) {
      serverSocket.close();
      throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
    }
    TlsRaftTransport transport = new TlsRaftTransport(serverSocket, tls, limits);
    Thread.ofPlatform().daemon().name("store-acceptor").start(transport::acceptLoop);
    return transport;
  }

  /** A closed socket keeps its port while a child process that is being started still shares it. */
  private static void bind(ServerSocket socket, InetSocketAddress address) throws IOException {
    long deadline = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
    while (!socket.isBound()) {
      try {
        socket.bind(address, BACKLOG);
      } catch (BindException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
    }
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) serverSocket.getLocalSocketAddress();
  }

  @Override
  public void serve(RequestHandler newHandler) {
    handler = newHandler;
  }

  /** Uses the current handler, not the one that was set when the connection was opened. */
  private CompletableFuture<byte[]> handle(String subject, byte[] request) {
    return handler.handle(subject, request);
  }

  @Override
  public void updateAddresses(Map<MemberId, MemberAddress> addresses) {
    boolean memberRemoved = !addresses.keySet().containsAll(known.keySet());
    known = Map.copyOf(addresses);
    if (memberRemoved) {
      inbound.forEach(Sockets::closeQuietly);
      outbound.forEach((member, existing) -> {
        if (!known.containsKey(member)) {
          existing.close();
        }
      });
    }
  }

  private static SSLContext managersOnly(ClusterTls tls) {
    return tls.context(Set.of(CertificateRole.MANAGER));
  }

  private void acceptLoop() {
    while (!serverSocket.isClosed()) {
      try {
        SSLSocket socket = acceptor.next();
        if (connectionPermits.tryAcquire()) {
          threads.execute(() -> serveConnection(socket));
        } else {
          Sockets.closeQuietly(socket);
        }
      } catch (IOException e) {
        // The acceptor is closed, and so is the server socket.
      }
    }
  }

  private void serveConnection(SSLSocket socket) {
    inbound.add(socket);
    try (socket) {
      RaftConnection connection = new RaftConnection(configure(socket), this::handle);
      connection.start();
      connection.awaitClose();
    } catch (IOException e) {
      // The client gets no response.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      inbound.remove(socket);
      connectionPermits.release();
    }
  }

  /**
   * Disables lingering, so that closing does not wait for a frozen machine to read the TLS close
   * message.
   */
  private SSLSocket configure(SSLSocket socket) throws IOException {
    socket.setSoTimeout((int) limits.readTimeout().toMillis());
    socket.setSoLinger(true, 0);
    return socket;
  }

  @Override
  public CompletableFuture<byte[]> request(
      MemberId to, String subject, byte[] request, Duration timeout) {
    MemberAddress address = known.get(to);
    if (address == null || serverSocket.isClosed()) {
      return CompletableFuture.failedFuture(
          new IOException("no address is known for member " + to));
    }
    return outbound
        .compute(
            to,
            (member, existing) ->
                existing != null && existing.isUsableFor(address)
                    ? existing
                    : reconnect(member, address, existing))
        .connection()
        .thenCompose(connection -> connection.request(subject, request))
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  private Outbound reconnect(MemberId member, MemberAddress address, @Nullable Outbound previous) {
    if (previous != null) {
      previous.close();
    }
    return new Outbound(
        address, CompletableFuture.supplyAsync(() -> connect(member, address), threads));
  }

  private RaftConnection connect(MemberId member, MemberAddress address) {
    Socket socket = new Socket();
    try {
      socket.connect(
          new InetSocketAddress(address.host(), address.port()), (int) CONNECT_TIMEOUT.toMillis());
      RaftConnection connection = new RaftConnection(handshake(socket, member), this::handle);
      connection.start();
      return connection;
    } catch (IOException | RuntimeException e) {
      Sockets.closeQuietly(socket);
      throw new IllegalStateException(
          "member %s is unreachable at %s: %s".formatted(member, address, e.getMessage()), e);
    }
  }

  /** Completes the handshake within the deadline, however slowly the peer sends. */
  private SSLSocket handshake(Socket socket, MemberId expected) throws IOException {
    ClusterTls identity = tls.get();
    try (SocketDeadline _ = SocketDeadline.start(socket, limits.acceptor().handshakeTimeout())) {
      socket.setTcpNoDelay(true);
      SSLSocketFactory factory = managersOnly(identity).getSocketFactory();
      SSLSocket secured =
          (SSLSocket)
              factory.createSocket(
                  socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true);
      secured.setEnabledProtocols(new String[] {"TLSv1.3"});
      secured.startHandshake();
      verifyPeer(identity.peer(secured.getSession()), expected);
      return configure(secured);
    }
  }

  private static void verifyPeer(RemotePeer peer, MemberId expected) throws IOException {
    if (!(peer instanceof RemotePeer.Certified member)
        || member.role() != CertificateRole.MANAGER) {
      throw new IOException("the peer is not a manager of this cluster");
    }
    if (!matches(expected, member)) {
      throw new IOException("the peer is " + member.name() + ", expected " + expected);
    }
  }

  private static boolean matches(MemberId expected, RemotePeer.Certified actual) {
    return expected.node().value().equals(actual.name())
        && actual.fingerprint().value().startsWith(expected.fingerprint());
  }

  @Override
  public void close() {
    acceptor.close();
    Sockets.closeQuietly(serverSocket);
    acceptor.awaitStopped();
    inbound.forEach(Sockets::closeQuietly);
    outbound.values().forEach(Outbound::close);
    threads.shutdown();
  }
}
