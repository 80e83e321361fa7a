package org.personalcontainers.manager.cluster.peer.jgroups;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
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
import org.jgroups.util.DefaultSocketFactory;
import org.personalcontainers.transport.acceptor.MutualTlsAcceptor;
import org.personalcontainers.transport.acceptor.SocketDeadline;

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

  /**
   * Gives JGroups sockets that are already authenticated. JGroups would run handshakes on its
   * single accept thread and on its send thread, so one idle client could lock out all managers,
   * and one hung machine could block this manager.
   */
  private static final class MutualTlsSocketFactory extends DefaultSocketFactory {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final SSLContext tls;

    MutualTlsSocketFactory(SSLContext tls) {
      super(tls);
      this.tls = tls;
    }

    /** Returns an unconnected socket. JGroups connects it later. */
    @Override
    public Socket createSocket(String service) {
      return new ClientSocket();
    }

    /** Returns an unbound socket. JGroups binds it later. */
    @Override
    public ServerSocket createServerSocket(String service) throws IOException {
      return new AcceptorSocket();
    }

    /** Connecting includes the handshake, which gets the same timeout again. */
    private final class ClientSocket extends Socket {
      private volatile Optional<SSLSocket> secured = Optional.empty();

      @Override
      public void connect(SocketAddress address, int millis) throws IOException {
        super.connect(address, millis);
        try (SocketDeadline _ = SocketDeadline.start(this, Duration.ofMillis(millis))) {
          SSLSocketFactory factory = tls.getSocketFactory();
          SSLSocket tlsSocket =
              (SSLSocket)
                  factory.createSocket(this, getInetAddress().getHostAddress(), getPort(), true);
          tlsSocket.setEnabledProtocols(PROTOCOLS);
          tlsSocket.startHandshake();
          secured = Optional.of(tlsSocket);
        }
      }

      @Override
      public InputStream getInputStream() throws IOException {
        return secured.isPresent() ? secured.get().getInputStream() : super.getInputStream();
      }

      @Override
      public OutputStream getOutputStream() throws IOException {
        return secured.isPresent() ? secured.get().getOutputStream() : super.getOutputStream();
      }
    }

    private final class AcceptorSocket extends ServerSocket {
      private volatile Optional<MutualTlsAcceptor> acceptor = Optional.empty();

      AcceptorSocket() throws IOException {}

      @Override
      public void bind(SocketAddress address, int backlog) throws IOException {
        super.bind(address, backlog);
        acceptor =
            Optional.of(
                MutualTlsAcceptor.start(
                    super::accept, () -> tls, MutualTlsAcceptor.Limits.DEFAULT));
      }

      @Override
      public Socket accept() throws IOException {
        return acceptor
            .orElseThrow(() -> new SocketException("the socket is not bound yet"))
            .next();
      }

      @Override
      public void close() throws IOException {
        acceptor.ifPresent(MutualTlsAcceptor::close);
        super.close();
        acceptor.ifPresent(MutualTlsAcceptor::awaitStopped);
      }
    }
  }
}
