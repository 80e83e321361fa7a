package org.personalcontainers.manager.cluster.peer.jgroups;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jgroups.PhysicalAddress;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;

/** The JGroups protocol stack, sized for small machines. */
final class JGroupsProtocolStack {
  private static final int SOCKET_BUFFER_BYTES = 64 * 1024;
  private static final int INPUT_BUFFER_BYTES = 4 * 1024;

  /** The size of one message bundle. JGroups enlarges a smaller buffer and logs a warning. */
  private static final int OUTPUT_BUFFER_BYTES = 64_004;

  private static final int MAX_THREADS = 20;

  /**
   * Longer than a hung machine can block a sender. Otherwise a joining member would assume that it
   * is alone.
   */
  private static final int JOIN_TIMEOUT_MILLIS = 3_000;

  private JGroupsProtocolStack() {}

  static List<Protocol> create(PeerAddress own, Collection<PeerAddress> others, SSLContext tls) {
    List<Protocol> stack = new ArrayList<>();
    stack.add(transport(own, tls));
    stack.add(new TCPPING().setInitialHosts2(addresses(others)).portRange(0));
    stack.add(new MERGE3().setMinInterval(5_000).setMaxInterval(15_000));
    stack.add(new FD_ALL3().setTimeout(10_000).setInterval(3_000));
    stack.add(new VERIFY_SUSPECT2().setTimeout(1_500));
    stack.add(new NAKACK2().useMcastXmit(false));
    stack.add(new UNICAST3());
    stack.add(new STABLE().setDesiredAverageGossip(50_000).setMaxBytes(1_000_000));
    stack.add(new GMS().setJoinTimeout(JOIN_TIMEOUT_MILLIS).printLocalAddress(false));
    stack.add(new UFC().setMaxCredits(200_000));
    stack.add(new MFC().setMaxCredits(200_000));
    stack.add(new FRAG4().setFragSize(14_000));
    return stack;
  }

  /** Requires a client certificate. The TLS context decides which certificates are trusted. */
  private static TCP transport(PeerAddress own, SSLContext context) {
    TCP tcp = new TCP();
    tcp.setBindAddress(own.address()).setBindPort(own.port()).setPortRange(0);
    tcp.useVirtualThreads(true);
    tcp.setRecvBufSize(SOCKET_BUFFER_BYTES).setSendBufSize(SOCKET_BUFFER_BYTES);
    tcp.setBufferedInputStreamSize(INPUT_BUFFER_BYTES)
        .setBufferedOutputStreamSize(OUTPUT_BUFFER_BYTES);
    tcp.getThreadPool().setMinThreads(0).setMaxThreads(MAX_THREADS);
    tcp.setSocketFactory(new MutualTlsSocketFactory(context));
    return tcp;
  }

  static List<PhysicalAddress> addresses(Collection<PeerAddress> peers) {
    List<PhysicalAddress> addresses = new ArrayList<>();
    peers.forEach(peer -> addresses.add(new IpAddress(peer.address(), peer.port())));
    return addresses;
  }
}
