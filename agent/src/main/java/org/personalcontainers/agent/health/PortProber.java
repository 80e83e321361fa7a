package org.personalcontainers.agent.health;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import jdk.net.ExtendedSocketOptions;
import org.personalcontainers.core.health.ClusterPort;

/** Probes the ports of another node, without any effect on the daemons that own them. */
final class PortProber {
  /** Long enough for the kernel to send the SYN again. */
  private static final int TCP_TIMEOUT_MILLIS = 2500;

  private static final int UDP_TIMEOUT_MILLIS = 700;
  private static final int UDP_ATTEMPTS = 3;

  private PortProber() {}

  /** The result of a TCP probe. */
  enum TcpResult {
    OPEN,
    /** Either nothing listens, or a firewall rejected the connection. */
    REFUSED,
    NO_RESPONSE
  }

  /**
   * The result of probing one node.
   *
   * @param blocked excludes the ports of stopped daemons
   * @param listening the TCP ports of the node; empty if it answered no UDP probe
   */
  record Result(
      List<ClusterPort> open, List<ClusterPort> blocked, Optional<List<ClusterPort>> listening) {
    /** Interprets the replies to the UDP probes, and the results of the TCP probes. */
    static Result of(
        Map<ClusterPort, Optional<List<ClusterPort>>> udp, Map<ClusterPort, TcpResult> tcp) {
      Optional<List<ClusterPort>> listening = firstReply(udp);
      boolean agentStopped = listening.isEmpty() && tcp.get(ClusterPort.AGENT) == TcpResult.REFUSED;
      List<ClusterPort> open = new ArrayList<>();
      List<ClusterPort> blocked = new ArrayList<>();
      tcp.forEach((port, result) -> {
        if (result == TcpResult.OPEN) {
          open.add(port);
        } else if (result == TcpResult.NO_RESPONSE || listening.isPresent()) {
          blocked.add(port);
        }
      });
      if (!agentStopped) {
        udp.forEach((port, reply) -> (reply.isPresent() ? open : blocked).add(port));
      }
      return new Result(open, blocked, listening);
    }
  }

  /**
   * Takes up to five seconds.
   *
   * @param assumed the TCP ports to probe if the node does not report its own
   */
  static Result probe(
      InetAddress self, InetAddress node, List<ClusterPort> assumed, boolean fromManager) {
    Map<ClusterPort, Optional<List<ClusterPort>>> udp =
        inParallel(
            ClusterPort.ALL_UDP, port -> udp(self, new InetSocketAddress(node, port.number())));
    List<ClusterPort> tcp =
        firstReply(udp).orElse(assumed).stream()
            .filter(port -> fromManager || !port.isForManagersOnly())
            .toList();
    return Result.of(udp, inParallel(tcp, port -> tcp(new InetSocketAddress(node, port.number()))));
  }

  private static Optional<List<ClusterPort>> firstReply(
      Map<ClusterPort, Optional<List<ClusterPort>>> udp) {
    return udp.values().stream().flatMap(Optional::stream).findFirst();
  }

  /**
   * Delays the last packet of the handshake and resets the connection instead. The daemon therefore
   * accepts no connection, and logs nothing.
   */
  static TcpResult tcp(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
      socket.setSoLinger(true, 0);
      socket.connect(address, TCP_TIMEOUT_MILLIS);
      return TcpResult.OPEN;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("refused")
          ? TcpResult.REFUSED
          : TcpResult.NO_RESPONSE;
    }
  }

  /**
   * Returns the TCP ports in the reply of the {@link UdpProbeResponder}, if it replies. It accepts
   * only the addresses in cluster.yml, so the source address is set explicitly.
   */
  static Optional<List<ClusterPort>> udp(InetAddress self, InetSocketAddress address) {
    ByteBuffer probe = ByteBuffer.allocate(UdpProbeResponder.PROBE_BYTES);
    probe.putLong(UdpProbeResponder.MARKER).putShort((short) address.getPort());
    DatagramPacket reply = new DatagramPacket(new byte[probe.capacity()], probe.capacity());
    try (DatagramSocket socket = new DatagramSocket(0, self)) {
      socket.connect(address);
      socket.setSoTimeout(UDP_TIMEOUT_MILLIS);
      for (int attempt = 0; attempt < UDP_ATTEMPTS; attempt++) {
        socket.send(new DatagramPacket(probe.array(), probe.capacity()));
        try {
          socket.receive(reply);
          return Optional.of(parse(reply));
        } catch (SocketTimeoutException e) {
          // Sends the probe again.
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // A firewall rejected the probe, or there is no route.
    }
    return Optional.empty();
  }

  private static List<ClusterPort> parse(DatagramPacket reply) {
    ByteBuffer data = ByteBuffer.wrap(reply.getData());
    List<ClusterPort> ports = new ArrayList<>();
    for (int i = UdpProbeResponder.HEADER_BYTES; i + 1 < reply.getLength(); i += Short.BYTES) {
      ports.add(ClusterPort.tcp(Short.toUnsignedInt(data.getShort(i))));
    }
    return ports.stream().filter(port -> port.purpose().isPresent()).toList();
  }

  static <K, V> Map<K, V> inParallel(Collection<K> keys, Function<K, V> task) {
    Map<K, CompletableFuture<V>> running = new LinkedHashMap<>();
    for (K key : keys) {
      running.put(
          key, CompletableFuture.supplyAsync(() -> task.apply(key), Thread::startVirtualThread));
    }
    Map<K, V> results = new LinkedHashMap<>();
    running.forEach((key, future) -> results.put(key, future.join()));
    return results;
  }
}
