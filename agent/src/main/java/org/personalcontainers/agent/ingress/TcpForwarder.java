package org.personalcontainers.agent.ingress;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Forwards the TCP connections on one address to a target that can change. */
final class TcpForwarder implements AutoCloseable {
  /** With the buffer size, this limits the heap usage to 4 MiB. More clients wait. */
  private static final int MAX_CONNECTIONS = 256;

  private static final int BUFFER_BYTES = 8 * 1024;
  private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

  /** How long a client can keep its side open after the target has closed the connection. */
  private static final Duration LINGER = Duration.ofSeconds(5);

  private final ServerSocket server;
  private final Predicate<InetAddress> isAllowed;
  private final Supplier<Optional<InetSocketAddress>> target;
  private final Semaphore slots = new Semaphore(MAX_CONNECTIONS);
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

  /**
   * Starts listening. A connection is closed if its client is not allowed or there is no target.
   */
  TcpForwarder(
      InetSocketAddress address,
      Predicate<InetAddress> isAllowed,
      Supplier<Optional<InetSocketAddress>> target)
      throws IOException {
    this.server = new ServerSocket(address.getPort(), MAX_CONNECTIONS, address.getAddress());
    this.isAllowed = isAllowed;
    this.target = target;
    Thread.ofVirtual().name("tcp-forwarder").start(this::acceptAll);
  }

  int port() {
    return server.getLocalPort();
  }

  /** Returns false after {@link #close}, or after accepting a connection failed. */
  boolean isOpen() {
    return !server.isClosed();
  }

  private void acceptAll() {
    try {
      while (true) {
        slots.acquireUninterruptibly();
        Socket client = server.accept();
        clients.add(client);
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException e) {
      close();
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket backend = new Socket()) {
      Optional<InetSocketAddress> address =
          isAllowed.test(client.getInetAddress()) ? target.get() : Optional.empty();
      if (address.isPresent()) {
        backend.connect(address.get(), CONNECT_TIMEOUT_MILLIS);
        Thread upload = Thread.startVirtualThread(() -> copy(client, backend));
        copy(backend, client);
        upload.join(LINGER);
      }
    } catch (IOException | InterruptedException e) {
      // The client sees a closed connection.
    } finally {
      clients.remove(client);
      slots.release();
    }
  }

  /** Passes the end of the stream on. An error closes both sockets, which ends both directions. */
  private static void copy(Socket from, Socket to) {
    try {
      from.setKeepAlive(true);
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        out.write(buffer, 0, count);
      }
      to.shutdownOutput();
    } catch (IOException e) {
      closeQuietly(from);
      closeQuietly(to);
    }
  }

  /** Also closes the open connections. */
  @Override
  public void close() {
    closeQuietly(server);
    clients.forEach(TcpForwarder::closeQuietly);
  }

  private static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }
}
