package org.personalcontainers.transport.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.OptionalInt;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnectionFactory;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * Sends an HTTPS request for a host name directly to the ingress, regardless of DNS. The server
 * certificate is not verified, because the probe sends no secrets and reads only the status code.
 */
public record HttpProbe(InetSocketAddress address, String name, String path) {
  /** Not a valid HTTP status code. */
  public static final int NO_RESPONSE = 0;

  private static final int TIMEOUT_MILLIS = (int) Duration.ofSeconds(5).toMillis();
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(16 * 1024).setMaxHeaderCount(200).build();

  /**
   * Returns the status code, {@link #NO_RESPONSE} if the server accepts the connection but sends no
   * response, or empty if the connection fails.
   */
  public OptionalInt probe() {
    try (Socket plain = new Socket()) {
      plain.connect(address, TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      try (SSLSocket tls =
          (SSLSocket) factory().createSocket(plain, name, address.getPort(), true)) {
        tls.startHandshake();
        return OptionalInt.of(requestStatus(tls));
      }
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }

  /**
   * Returns whether a server responds to plain HTTP, which needs no TLS handshake. A connection
   * alone proves nothing, because the kernel also accepts it for a frozen process.
   */
  public static boolean respondsToHttp(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(address, TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write("HEAD / HTTP/1.1\r\nHost: probe.invalid\r\n\r\n".getBytes(UTF_8));
      return new String(socket.getInputStream().readNBytes(5), UTF_8).equals("HTTP/");
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether an ingress responds on its HTTP port and listens on its HTTPS port. */
  public static boolean isIngressUp(String host, int httpPort, int httpsPort) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, httpsPort), TIMEOUT_MILLIS);
    } catch (IOException e) {
      return false;
    }
    return respondsToHttp(new InetSocketAddress(host, httpPort));
  }

  private int requestStatus(Socket tls) throws IOException {
    ClassicHttpRequest request = new BasicClassicHttpRequest("GET", null, null, path);
    request.addHeader("Host", name);
    HttpClientConnection connection =
        new DefaultBHttpClientConnectionFactory(
                LIMITS, null, null, new DefaultHttpResponseParserFactory(LIMITS))
            .createConnection(tls);
    try {
      return new HttpRequestExecutor()
          .execute(request, connection, HttpCoreContext.create())
          .getCode();
    } catch (SocketTimeoutException | NoHttpResponseException | HttpException e) {
      return NO_RESPONSE;
    }
  }

  private static SSLSocketFactory factory() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new TrustAllManager()}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("TLS is not available in this JVM", e);
    }
  }

  private static final class TrustAllManager implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
