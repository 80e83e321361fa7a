package org.personalcontainers.lab.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.personalcontainers.lab.real.LabException;

/**
 * An HTTP connection to an IP address with an arbitrary host name. The server's certificate is not
 * verified.
 */
public final class ProbeConnection implements Closeable {
  private static final int TIMEOUT_MILLIS = 3_000;
  private static final SSLContext TRUST_ALL = trustAllContext();

  private final String host;
  private final Socket socket;
  private final DefaultBHttpClientConnection connection =
      new DefaultBHttpClientConnection(Http1Config.DEFAULT);

  private ProbeConnection(String host, Socket socket) throws IOException {
    this.host = host;
    this.socket = socket;
    connection.bind(socket);
  }

  public static ProbeConnection plain(String address, int port, String host) throws IOException {
    return new ProbeConnection(host, connect(address, port));
  }

  public static ProbeConnection tls(String address, int port, String host) throws IOException {
    Socket plainSocket = connect(address, port);
    try {
      SSLSocket socket =
          (SSLSocket) TRUST_ALL.getSocketFactory().createSocket(plainSocket, host, port, true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setServerNames(List.of(new SNIHostName(host)));
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return new ProbeConnection(host, socket);
    } catch (IOException e) {
      plainSocket.close();
      throw e;
    }
  }

  private static Socket connect(String address, int port) throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Sends a GET request and returns the status code. The connection can be reused. */
  public int get(String path) throws IOException {
    ClassicHttpRequest request = new BasicClassicHttpRequest("GET", null, null, path);
    request.addHeader("Host", host);
    try (ClassicHttpResponse response =
        new HttpRequestExecutor().execute(request, connection, HttpCoreContext.create())) {
      EntityUtils.consume(response.getEntity());
      return response.getCode();
    } catch (HttpException e) {
      throw new IOException("invalid HTTP response", e);
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private static SSLContext trustAllContext() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new TrustAllManager()}, new SecureRandom());
      return context;
    } catch (GeneralSecurityException e) {
      throw new LabException("cannot initialize TLS: " + e.getMessage(), e);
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
