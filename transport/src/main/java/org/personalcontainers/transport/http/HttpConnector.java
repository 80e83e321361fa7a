package org.personalcontainers.transport.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.personalcontainers.transport.acceptor.Sockets;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Opens connections to one server.
 *
 * @param endpoint the server's address in error messages
 * @param host the value of the Host header
 */
record HttpConnector(SocketAddress address, String endpoint, String host, Handshake handshake) {
  /** Identifies the peer of a connected channel. Blocks without a timeout. */
  interface Handshake {
    ClientConnection run(SocketChannel channel) throws IOException;
  }

  static HttpConnector unix(Path socket) {
    return new HttpConnector(
        UnixDomainSocketAddress.of(socket),
        socket.toString(),
        "localhost",
        channel -> {
          UnixDomainPrincipal owner = channel.getOption(ExtendedSocketOptions.SO_PEERCRED);
          return new ClientConnection(
              channel,
              new UnixSocketAdapter(channel),
              new RemotePeer.LocalUser(owner.user().getName(), owner.group().getName()),
              Optional.empty());
        });
  }

  static HttpConnector tls(
      InetSocketAddress address, Supplier<ClusterTls> identity, ExpectedPeer expected) {
    String endpoint = address.getHostString() + ":" + address.getPort();
    // An IPv6 address needs brackets, and its zone has no meaning on the server.
    String host = address.getHostString().replaceFirst("%.*", "");
    return new HttpConnector(
        address,
        endpoint,
        (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort(),
        channel -> {
          ClusterTls tls = identity.get();
          SSLSocket socket =
              (SSLSocket)
                  tls.forOneConnection()
                      .getSocketFactory()
                      .createSocket(
                          channel.socket(), address.getHostString(), address.getPort(), true);
          socket.setEnabledProtocols(new String[] {"TLSv1.3"});
          socket.startHandshake();
          RemotePeer peer = tls.peer(socket.getSession());
          if (!expected.matches(peer)) {
            throw new UnexpectedPeerException(
                "unexpected peer at %s: expected %s, found %s"
                    .formatted(endpoint, expected.describe(), peer.describe()),
                peer);
          }
          return new ClientConnection(
              channel, socket, peer, Optional.of(ClusterTls.exporter(socket.getSession())));
        });
  }

  /** Every failure is reported as {@link RequestNotSentException}. */
  ClientConnection open(long deadlineNanos, Duration timeout) throws RequestNotSentException {
    SocketChannel channel = channel();
    try {
      ClientConnection connection =
          ClientConnection.withDeadline(channel, deadlineNanos, () -> connect(channel));
      if (!channel.isOpen()) {
        throw new ClosedChannelException();
      }
      return connection;
    } catch (IOException e) {
      Sockets.closeQuietly(channel);
      throw toNotSent(e, deadlineNanos - System.nanoTime() <= 0, timeout);
    }
  }

  private SocketChannel channel() throws ConnectFailedException {
    try {
      if (!(address instanceof InetSocketAddress)) {
        return SocketChannel.open(StandardProtocolFamily.UNIX);
      }
      return SocketChannel.open()
          // Messages are small, and Nagle's algorithm would add 40 ms to each exchange.
          .setOption(StandardSocketOptions.TCP_NODELAY, true)
          // A peer that loses power does not close the connection, and a request could wait for
          // minutes.
          .setOption(StandardSocketOptions.SO_KEEPALIVE, true)
          .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 5)
          .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 3)
          .setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
    } catch (IOException e) {
      throw new ConnectFailedException(endpoint, e);
    }
  }

  private ClientConnection connect(SocketChannel channel) throws IOException {
    try {
      channel.connect(address);
    } catch (UnresolvedAddressException e) {
      throw new ConnectFailedException(endpoint, new IOException("unknown host", e));
    } catch (IOException e) {
      throw new ConnectFailedException(endpoint, e);
    }
    return handshake.run(channel);
  }

  private RequestNotSentException toNotSent(IOException e, boolean timedOut, Duration timeout) {
    if (timedOut) {
      return new RequestNotSentException(
          "cannot connect to %s: timed out after %s"
              .formatted(endpoint, BoundedHttpClient.format(timeout)),
          e);
    }
    return e instanceof RequestNotSentException notSent
        ? notSent
        : new RequestNotSentException(
            "cannot establish a connection to " + endpoint + ": " + e.getMessage(), e);
  }

  /**
   * Presents a Unix channel as the socket that HttpCore requires. A read with a timeout does not
   * wait at all, which suffices to test an idle connection.
   */
  private static final class UnixSocketAdapter extends Socket {
    private final SocketChannel channel;
    private int timeoutMillis;

    UnixSocketAdapter(SocketChannel channel) {
      this.channel = channel;
    }

    @Override
    public void setSoTimeout(int millis) {
      timeoutMillis = millis;
    }

    @Override
    public int getSoTimeout() {
      return timeoutMillis;
    }

    @Override
    public OutputStream getOutputStream() {
      return Channels.newOutputStream(channel);
    }

    @Override
    public InputStream getInputStream() {
      return new InputStream() {
        @Override
        public int read() throws IOException {
          byte[] one = new byte[1];
          return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
          channel.configureBlocking(timeoutMillis == 0);
          int count = channel.read(ByteBuffer.wrap(target, offset, length));
          channel.configureBlocking(true);
          if (count == 0 && length > 0) {
            throw new SocketTimeoutException();
          }
          return count;
        }
      };
    }
  }

  /** Thrown if no connection could be established. Nothing was sent. */
  public static final class ConnectFailedException extends RequestNotSentException {
    ConnectFailedException(String endpoint, IOException cause) {
      super("cannot connect to " + endpoint + ": " + cause.getMessage(), cause);
    }
  }
}
