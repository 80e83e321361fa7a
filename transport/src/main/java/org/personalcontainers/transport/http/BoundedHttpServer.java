package org.personalcontainers.transport.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.UnixGroups;

/**
 * An HTTP/1.1 listener on Jetty, with virtual threads and bounded resource use. It identifies the
 * peer; handlers do the authorization.
 */
public final class BoundedHttpServer implements AutoCloseable {
  private static final Duration ACCEPT_RETRY_DELAY = Duration.ofMillis(100);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final int BACKLOG = 64;

  private static final int POOLED_BYTES = 256 * 1024;

  /** The reference keeps the level, because the JDK discards loggers that are not in use. */
  private static final Logger JETTY_LOG = Logger.getLogger("org.eclipse.jetty");

  static {
    // Jetty warns about each malformed request, so any client could flood the journal.
    JETTY_LOG.setLevel(Level.SEVERE);
  }

  private final ServerSocketChannel channel;
  private final Optional<UnixSocketFile> file;
  private final ServerLimits limits;
  private final boolean secure;
  private final OpenConnections connections;
  private final Server jetty;
  private final ChannelConnector connector;
  private final Thread acceptor;

  private BoundedHttpServer(
      ServerSocketChannel channel,
      Optional<UnixSocketFile> file,
      ServerLimits limits,
      Optional<TlsConnectionFactory> tls,
      Predicate<RemotePeer> isMember,
      RequestHandler handler) {
    this.channel = channel;
    this.file = file;
    this.limits = limits;
    this.secure = tls.isPresent();
    this.connections = new OpenConnections(limits, isMember);
    this.jetty =
        new Server(
            new VirtualThreadPool(0),
            new ScheduledExecutorScheduler("http-deadlines", true),
            new ArrayByteBufferPool(0, 4096, 32 * 1024, 16, POOLED_BYTES, POOLED_BYTES));
    this.connector = new ChannelConnector(jetty, http(limits));
    tls.ifPresent(connector::addFirstConnectionFactory);
    jetty.addConnector(connector);
    jetty.setHandler(new JettyHandler(limits, isMember, handler));
    jetty.setErrorHandler(JettyHandler::handleError);
    this.acceptor = Thread.ofVirtual().name("http-acceptor").unstarted(this::accept);
  }

  private static HttpConnectionFactory http(ServerLimits limits) {
    HttpConfiguration config = new HttpConfiguration();
    config.setHttpCompliance(HttpCompliance.STRICT);
    config.setRequestHeaderSize(limits.headBytes());
    config.setMaxResponseHeaderSize(
        Math.max(config.getMaxResponseHeaderSize(), 4 * limits.headBytes()));
    config.setHeaderCacheSize(0);
    config.setSendServerVersion(false);
    config.setSendDateHeader(false);
    config.setUseInputDirectByteBuffers(false);
    config.setUseOutputDirectByteBuffers(false);
    return new HttpConnectionFactory(config);
  }

  /**
   * Serves channels that have already been accepted. Jetty's connectors cannot evict a connection
   * or take over a bound Unix socket.
   */
  private static final class ChannelConnector extends AbstractConnector {
    private final SelectorManager selector =
        new SelectorManager(getExecutor(), getScheduler(), 1) {
          @Override
          protected EndPoint newEndPoint(
              SelectableChannel client, ManagedSelector managed, SelectionKey key) {
            return ((ServerConnection) key.attachment()).newEndPoint(managed, key);
          }

          @Override
          public Connection newConnection(
              SelectableChannel client, EndPoint endPoint, Object attachment) {
            return getDefaultConnectionFactory().newConnection(ChannelConnector.this, endPoint);
          }

          @Override
          protected void onAcceptFailed(
              SelectableChannel client, Throwable cause, Object attachment) {
            if (attachment instanceof ServerConnection connection) {
              connection.abort();
            }
          }
        };

    ChannelConnector(Server server, ConnectionFactory http) {
      super(server, null, null, null, 0, http);
      addBean(selector, true);
    }

    @Override
    protected void accept(int acceptorId) {
      throw new IllegalStateException("this connector has no acceptor threads");
    }

    @Override
    public Object getTransport() {
      return selector;
    }
  }

  /**
   * Listens on a Unix socket. Replaces a stale socket file and fails if the socket is in use. The
   * permissions control who can connect; each request identifies its peer.
   */
  public static BoundedHttpServer unix(
      Path socket,
      Set<PosixFilePermission> permissions,
      ServerLimits limits,
      RequestHandler handler)
      throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      UnixSocketFile file = UnixSocketFile.bind(channel, socket, permissions, BACKLOG);
      return start(
          new BoundedHttpServer(
              channel,
              Optional.of(file),
              limits,
              Optional.empty(),
              RemotePeer::isNodeOrLocalUser,
              handler));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Serves a daemon's API on a socket that its user and the operators can use. */
  public static BoundedHttpServer forOperators(Path socket, RequestHandler handler)
      throws IOException {
    Files.createDirectories(socket.toAbsolutePath().getParent());
    BoundedHttpServer server =
        unix(
            socket,
            PosixFilePermissions.fromString("rw-rw----"),
            ServerLimits.forDaemon(),
            handler);
    UnixGroups.grantToOperators(socket);
    return server;
  }

  /**
   * Listens with TLS 1.3. Client certificates are requested but not required. Only nodes count as
   * members in the limits.
   *
   * @param tls called for each connection, so that the server's identity can change
   */
  public static BoundedHttpServer tls(
      InetSocketAddress address,
      Supplier<ClusterTls> tls,
      ServerLimits limits,
      RequestHandler handler)
      throws IOException {
    return tls(address, tls, limits, RemotePeer::isNodeOrLocalUser, handler);
  }

  /**
   * Listens with TLS 1.3.
   *
   * @param isMember selects the peers that use the members' body limits and are never evicted; it
   *     must not block
   */
  public static BoundedHttpServer tls(
      InetSocketAddress address,
      Supplier<ClusterTls> tls,
      ServerLimits limits,
      Predicate<RemotePeer> isMember,
      RequestHandler handler)
      throws IOException {
    var limiter = new HandshakeRateLimiter(System::nanoTime, Thread::sleep);
    return tls(address, tls, limits, isMember, limiter, handler);
  }

  static BoundedHttpServer tls(
      InetSocketAddress address,
      Supplier<ClusterTls> tls,
      ServerLimits limits,
      Predicate<RemotePeer> isMember,
      HandshakeRateLimiter handshakes,
      RequestHandler handler)
      throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.bind(address, BACKLOG);
      Optional<TlsConnectionFactory> factory =
          Optional.of(new TlsConnectionFactory(tls, handshakes, handler::isProxy));
      return start(
          new BoundedHttpServer(channel, Optional.empty(), limits, factory, isMember, handler));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Listens without TLS, for public data only. */
  public static BoundedHttpServer plain(
      InetSocketAddress address, ServerLimits limits, RequestHandler handler) throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.bind(address, BACKLOG);
      return start(
          new BoundedHttpServer(
              channel,
              Optional.empty(),
              limits,
              Optional.empty(),
              RemotePeer::isNodeOrLocalUser,
              handler));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static BoundedHttpServer start(BoundedHttpServer server) throws IOException {
    try {
      server.jetty.start();
    } catch (Exception e) {
      server.close();
      throw new IOException("cannot start the HTTP server: " + e, e);
    }
    server.acceptor.start();
    return server;
  }

  /** Returns the bound address, including an automatically assigned port. */
  public InetSocketAddress address() {
    try {
      if (channel.getLocalAddress() instanceof InetSocketAddress address) {
        return address;
      }
    } catch (IOException e) {
      throw new IllegalStateException("the server is closed", e);
    }
    throw new IllegalStateException("a Unix socket has no network address");
  }

  /** Returns the number of open connections. */
  public int connections() {
    return connections.count();
  }

  private void accept() {
    while (channel.isOpen()) {
      try {
        admit(channel.accept());
      } catch (IOException e) {
        backOff();
      }
    }
  }

  /** Pauses after a failed accept. Most likely the process is out of file descriptors. */
  private void backOff() {
    if (channel.isOpen()) {
      LockSupport.parkNanos(ACCEPT_RETRY_DELAY.toNanos());
    }
  }

  private void admit(SocketChannel client) {
    ServerConnection connection;
    try {
      connection = new ServerConnection(client, limits, jetty.getScheduler(), connections::remove);
    } catch (IOException e) {
      IO.close(client);
      return;
    }
    if (connections.add(connection)) {
      connection.enter(secure ? ServerConnection.Phase.HANDSHAKE : ServerConnection.Phase.IDLE);
      connector.selector.accept(client, connection);
    } else {
      connection.logRefusal(RefusalLog.Reason.CONNECTION_LIMIT, "too many connections");
      connection.abort();
    }
  }

  /** Stops listening, aborts open connections and interrupts their handlers. */
  @Override
  public void close() throws IOException {
    try {
      channel.close();
      awaitAcceptor();
    } finally {
      connections.abort();
      stopJetty();
      if (file.isPresent()) {
        file.get().remove();
      }
    }
  }

  /**
   * Jetty can wait forever for its selector. All sockets are closed by now, so it is left behind.
   */
  private void stopJetty() throws IOException {
    FutureTask<Boolean> stop =
        new FutureTask<>(() -> {
          jetty.stop();
          return true;
        });
    Thread stopper = Thread.ofVirtual().name("http-stop").start(stop);
    boolean interrupted = Thread.interrupted();
    try {
      stop.get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      stopper.interrupt();
    } catch (InterruptedException e) {
      interrupted = true;
    } catch (ExecutionException e) {
      throw new IOException("cannot stop the HTTP server: " + e.getCause(), e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * The kernel accepts connections as long as a thread is blocked in accept. On a busy machine,
   * that thread can take seconds to notice the close.
   */
  private void awaitAcceptor() {
    try {
      LockSupport.unpark(acceptor);
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Limits the connections of a server, in total and per address. Jetty's own limit stops
   * accepting, which would let unauthenticated peers lock out members. Here they are evicted
   * instead.
   */
  private static final class OpenConnections {
    private final ServerLimits limits;
    private final Predicate<RemotePeer> isMember;
    private final List<ServerConnection> open = new CopyOnWriteArrayList<>();

    OpenConnections(ServerLimits limits, Predicate<RemotePeer> isMember) {
      this.limits = limits;
      this.isMember = isMember;
    }

    /** Returns false if a limit is reached. Only the accepting thread calls this. */
    boolean add(ServerConnection connection) {
      Optional<InetAddress> origin = connection.origin();
      long fromOrigin =
          open.stream().filter(other -> !other.isProxy() && other.origin().equals(origin)).count();
      if (origin.isPresent() && fromOrigin >= limits.connectionsPerAddress()) {
        return false;
      }
      if (open.size() >= limits.connections()) {
        selectForEviction(origin).ifPresent(OpenConnections::evict);
      }
      return open.size() < limits.connections() && open.add(connection);
    }

    private static void evict(ServerConnection connection) {
      connection.logRefusal(
          RefusalLog.Reason.CONNECTION_LIMIT, "closed to make room for another client");
      connection.abort();
    }

    /**
     * Selects the oldest unauthenticated connection of the address that has the most. An address
     * can therefore displace only addresses that have more connections than it has. Connections
     * with a token or a session cookie are selected only if there are no anonymous ones.
     */
    private Optional<ServerConnection> selectForEviction(Optional<InetAddress> newOrigin) {
      List<ServerConnection> candidates =
          open.stream().filter(connection -> !isMember.test(connection.peer())).toList();
      boolean allTrusted = candidates.stream().allMatch(ServerConnection::isTrusted);
      Map<Optional<InetAddress>, List<ServerConnection>> unauthenticated =
          candidates.stream()
              .filter(connection -> allTrusted || !connection.isTrusted())
              .collect(
                  Collectors.groupingBy(
                      ServerConnection::origin, LinkedHashMap::new, Collectors.toList()));
      int newOriginCount = unauthenticated.getOrDefault(newOrigin, List.of()).size();
      return unauthenticated.values().stream()
          .max(Comparator.comparingInt(List::size))
          .filter(busiest -> busiest.size() > newOriginCount)
          .map(List::getFirst);
    }

    void remove(ServerConnection connection) {
      open.remove(connection);
    }

    int count() {
      return open.size();
    }

    void abort() {
      open.forEach(ServerConnection::abort);
    }
  }
}
