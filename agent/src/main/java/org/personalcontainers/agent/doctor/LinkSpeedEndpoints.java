package org.personalcontainers.agent.doctor;

import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.doctor.LinkSpeed;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;

/**
 * Measures the network between two nodes. It sends zeros without TLS, because a Raspberry Pi 4 has
 * no AES instructions and would measure its CPU.
 */
public final class LinkSpeedEndpoints {
  /** The last ports for bricks. The firewall opens them only to nodes. */
  private static final List<Integer> PORTS = List.of(24135, 24134, 24133, 24132, 24131);

  private static final int TIMEOUT_MILLIS = 5000;
  private static final int ROUND_TRIPS = 9;
  private static final int CHUNK_BYTES = 64 << 10;
  private static final int MAX_CHUNKS = 512;
  private static final Duration MAX_TIME = Duration.ofSeconds(1);

  private LinkSpeedEndpoints() {}

  public static AgentRoute[] routes() {
    return new AgentRoute[] {
      AgentRoute.of(
          AgentEndpoints.OPEN_LINK_TEST, request -> open(request.require(AgentEndpoints.ADDRESS))),
      AgentRoute.of(AgentEndpoints.RUN_LINK_TEST, (_, sender) -> receive(sender))
    };
  }

  private static LinkSpeed.Sender open(IpAddress address) throws IOException {
    for (int port : PORTS) {
      try {
        ServerSocket server = new ServerSocket(port, 1, InetAddress.ofLiteral(address.value()));
        Thread sender = Thread.startVirtualThread(() -> send(server));
        // An interrupt closes the sockets of a virtual thread.
        CompletableFuture.delayedExecutor(2L * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
            .execute(sender::interrupt);
        return new LinkSpeed.Sender(address, port);
      } catch (BindException inUse) {
        // A brick has this port.
      }
    }
    throw new IOException("cannot listen on any of the TCP ports " + PORTS);
  }

  private static void send(ServerSocket server) {
    try (server;
        Socket socket = server.accept()) {
      socket.setTcpNoDelay(true);
      for (int i = 0; i < ROUND_TRIPS; i++) {
        socket.getOutputStream().write(socket.getInputStream().read());
      }
      byte[] chunk = new byte[CHUNK_BYTES];
      for (int i = 0; i < MAX_CHUNKS; i++) {
        socket.getOutputStream().write(chunk);
      }
    } catch (IOException closed) {
      // The receiver has enough data, or reports the error.
    }
  }

  private static LinkSpeed receive(LinkSpeed.Sender sender) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.ofLiteral(sender.address().value()), sender.port()),
          TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      InputStream in = socket.getInputStream();
      long[] times = new long[ROUND_TRIPS];
      for (int i = 0; i < ROUND_TRIPS; i++) {
        long sent = System.nanoTime();
        socket.getOutputStream().write(0);
        in.skipNBytes(1);
        times[i] = System.nanoTime() - sent;
      }
      Arrays.sort(times);
      byte[] chunk = new byte[CHUNK_BYTES];
      long bytes = 0;
      long start = System.nanoTime();
      for (int read = 0;
          read >= 0 && System.nanoTime() - start < MAX_TIME.toNanos();
          read = in.read(chunk)) {
        bytes += read;
      }
      return new LinkSpeed(
          (long) (8e9 * bytes / (System.nanoTime() - start)), times[ROUND_TRIPS / 2] / 1000);
    }
  }
}
