package org.personalcontainers.transport.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.util.BufferUtil;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Puts TLS 1.3 in front of HTTP. Unlike Jetty's factory, it limits the rate of handshakes and uses
 * a new context with the current identity for each connection.
 */
final class TlsConnectionFactory extends AbstractConnectionFactory {
  private final Supplier<ClusterTls> identity;
  private final HandshakeRateLimiter handshakes;
  private final Predicate<KeyFingerprint> isProxy;

  TlsConnectionFactory(
      Supplier<ClusterTls> identity,
      HandshakeRateLimiter handshakes,
      Predicate<KeyFingerprint> isProxy) {
    super("SSL");
    this.identity = identity;
    this.handshakes = handshakes;
    this.isProxy = isProxy;
  }

  @Override
  public Connection newConnection(Connector connector, EndPoint endPoint) {
    return new RateLimitedStart(connector, endPoint);
  }

  /**
   * Reads one byte before rate limiting, so that a client that has already disconnected does not
   * hold a slot while it waits.
   */
  private final class RateLimitedStart extends AbstractConnection
      implements Connection.UpgradeFrom {
    private final Connector connector;
    private final ByteBuffer firstByte = BufferUtil.allocate(1);

    RateLimitedStart(Connector connector, EndPoint endPoint) {
      super(endPoint, connector.getExecutor());
      this.connector = connector;
    }

    @Override
    public void onOpen() {
      super.onOpen();
      fillInterested();
    }

    @Override
    public void onFillable() {
      ServerConnection connection = ServerConnection.of(getEndPoint());
      try {
        int filled = getEndPoint().fill(firstByte);
        if (filled == 0) {
          fillInterested();
        } else if (filled < 0) {
          connection.abort();
        } else {
          connection.runInterruptibly(() -> handshakes.await(connection.origin().orElseThrow()));
          getEndPoint().upgrade(newTlsConnection(connector, getEndPoint()));
        }
      } catch (IOException | InterruptedException e) {
        connection.abort();
      }
    }

    @Override
    public ByteBuffer onUpgradeFrom() {
      return firstByte;
    }
  }

  private Connection newTlsConnection(Connector connector, EndPoint endPoint) {
    ClusterTls tls = identity.get();
    SSLEngine engine = tls.forOneConnection().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setEnabledProtocols(new String[] {"TLSv1.3"});
    // The daemons run without the optimizing compiler, and so without the CPU's AES instructions.
    engine.setEnabledCipherSuites(
        new String[] {
          "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256"
        });
    engine.setWantClientAuth(true);
    SslConnection secured =
        new SslConnection(
            connector.getByteBufferPool(), connector.getExecutor(), null, endPoint, engine);
    secured.addHandshakeListener(new PeerIdentifier(ServerConnection.of(endPoint), tls, this));
    EndPoint decrypted = secured.getSslEndPoint();
    decrypted.setConnection(
        connector
            .getConnectionFactory(HttpVersion.HTTP_1_1.asString())
            .newConnection(connector, decrypted));
    return secured;
  }

  /**
   * The ingress stays anonymous, so that its certificate authenticates no request. It has its
   * node's address and its own rate limit per client, so its handshakes are not counted.
   */
  private void identify(ServerConnection connection, RemotePeer peer) {
    if (peer instanceof RemotePeer.Certified client && client.role() == CertificateRole.INGRESS) {
      if (isProxy.test(client.fingerprint())) {
        handshakes.refund(connection.origin().orElseThrow());
        connection.markProxy();
      }
      connection.identify(new RemotePeer.Anonymous());
    } else {
      connection.identify(peer);
    }
  }

  private record PeerIdentifier(
      ServerConnection connection, ClusterTls tls, TlsConnectionFactory factory)
      implements SslHandshakeListener {
    @Override
    public void handshakeSucceeded(Event event) throws SSLException {
      try {
        factory.identify(connection, tls.peer(event.getSSLEngine().getSession()));
      } catch (RuntimeException e) {
        // Malformed certificates can cause unexpected exceptions, which Jetty would ignore.
        throw new SSLException("cannot identify the peer", e);
      }
    }

    @Override
    public void handshakeFailed(Event event, Throwable failure) {
      connection.logRefusal(RefusalLog.Reason.TLS_HANDSHAKE, String.valueOf(failure.getMessage()));
      connection.enter(ServerConnection.Phase.CLOSING);
    }
  }
}
