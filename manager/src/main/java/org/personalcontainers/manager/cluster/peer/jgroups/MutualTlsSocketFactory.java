package org.personalcontainers.manager.cluster.peer.jgroups;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jgroups.util.DefaultSocketFactory;
import org.personalcontainers.transport.acceptor.MutualTlsAcceptor;
import org.personalcontainers.transport.acceptor.SocketDeadline;

/**
 * Gives JGroups sockets that are already authenticated. JGroups would run handshakes on its single
 * accept thread and on its send thread, so one idle client could lock out all managers, and one
 * hung machine could block this manager.
 */
final class MutualTlsSocketFactory extends DefaultSocketFactory {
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
              MutualTlsAcceptor.start(super::accept, () -> tls, MutualTlsAcceptor.Limits.DEFAULT));
    }

    @Override
    public Socket accept() throws IOException {
      return acceptor.orElseThrow(() -> new SocketException("the socket is not bound yet")).next();
    }

    @Override
    public void close() throws IOException {
      acceptor.ifPresent(MutualTlsAcceptor::close);
      super.close();
      acceptor.ifPresent(MutualTlsAcceptor::awaitStopped);
    }
  }
}
