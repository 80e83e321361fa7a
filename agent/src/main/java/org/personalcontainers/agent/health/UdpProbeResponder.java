package org.personalcontainers.agent.health;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.personalcontainers.core.health.ClusterPort;

/**
 * Answers probes of the UDP ports that belong to Docker and the kernel. An nftables rule passes the
 * probes to this socket after all firewalls have accepted them (ADR 47).
 *
 * <p>A probe is {@link #MARKER}, the probed port and padding. The reply replaces the padding with
 * the TCP ports that this node listens on, so it is never larger than the probe.
 */
final class UdpProbeResponder implements AutoCloseable {
  /** "pc-probe" in ASCII, which is neither a valid VXLAN header nor a gossip message. */
  static final long MARKER = 0x70632d70726f6265L;

  static final int HEADER_BYTES = Long.BYTES + Short.BYTES;
  static final int PROBE_BYTES = 320;

  static final String DELETE_TABLE =
      """
      table inet personal_containers_probe
      delete table inet personal_containers_probe
      """;

  private final DatagramSocket socket;
  private final Predicate<InetAddress> accept;
  private final Supplier<? extends Collection<ClusterPort>> listening;

  /**
   * @param accept called for each probe; returns whether the sender gets a reply
   */
  UdpProbeResponder(
      InetSocketAddress address,
      Predicate<InetAddress> accept,
      Supplier<? extends Collection<ClusterPort>> listening)
      throws IOException {
    this.socket = new DatagramSocket(address);
    this.accept = accept;
    this.listening = listening;
    Thread.ofVirtual().name("udp-probe-responder").start(this::run);
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  /**
   * Returns a script that replaces the table atomically. A reply gets the probed port back before
   * connection tracking, so that firewalls accept it.
   */
  String rules() {
    return DELETE_TABLE
        + """
        table inet personal_containers_probe {
          chain input {
            type filter hook input priority 10000; policy accept;
            udp dport { 4789, 7946 } @th,64,64 %1$#x udp dport set %2$d
          }
          chain output {
            type filter hook output priority raw; policy accept;
            udp sport %2$d @th,64,64 %1$#x @th,128,16 4789 udp sport set 4789
            udp sport %2$d @th,64,64 %1$#x @th,128,16 7946 udp sport set 7946
          }
        }
        """
            .formatted(MARKER, socket.getLocalPort());
  }

  private void run() {
    while (!socket.isClosed()) {
      try {
        answerNext();
      } catch (IOException e) {
        // The socket was closed, or a firewall dropped the reply.
      }
    }
  }

  private void answerNext() throws IOException {
    ByteBuffer data = ByteBuffer.allocate(PROBE_BYTES);
    DatagramPacket packet = new DatagramPacket(data.array(), PROBE_BYTES);
    socket.receive(packet);
    if (packet.getLength() == PROBE_BYTES
        && data.getLong() == MARKER
        && accept.test(packet.getAddress())) {
      data.position(HEADER_BYTES);
      listening.get().forEach(port -> data.putShort((short) port.number()));
      packet.setLength(data.position());
      socket.send(packet);
    }
  }

  @Override
  public void close() {
    socket.close();
  }
}
