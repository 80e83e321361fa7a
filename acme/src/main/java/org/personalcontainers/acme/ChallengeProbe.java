package org.personalcontainers.acme;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnectionFactory;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.StatusLine;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.value.DomainName;

/**
 * Requests a challenge token from an address in the same way as an ACME server.
 *
 * @param timeout the timeout for connecting and for each read
 */
record ChallengeProbe(DomainName name, int port, Duration timeout) {
  static final int HTTP_PORT = 80;
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

  private static final int MAX_BODY_BYTES = 8 * 1024;
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(16 * 1024).setMaxHeaderCount(64).build();

  /**
   * A server's response.
   *
   * @param statusLine the status line, or a description if the response is not HTTP
   * @param body the start of the body, or empty if the response is not HTTP
   */
  record Reply(String statusLine, Optional<String> body) {}

  Reply fetch(InetAddress address, ChallengeToken token) throws IOException {
    int timeoutMillis = (int) timeout.toMillis();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), timeoutMillis);
      socket.setSoTimeout(timeoutMillis);
      ClassicHttpRequest request =
          new BasicClassicHttpRequest("GET", "/.well-known/acme-challenge/" + token);
      request.addHeader("Host", name.toString());
      ClassicHttpResponse response =
          new HttpRequestExecutor()
              .execute(
                  request,
                  new DefaultBHttpClientConnectionFactory(
                          LIMITS, null, null, new DefaultHttpResponseParserFactory(LIMITS))
                      .createConnection(socket),
                  HttpCoreContext.create());
      HttpEntity entity = response.getEntity();
      byte[] body = entity == null ? new byte[0] : entity.getContent().readNBytes(MAX_BODY_BYTES);
      return new Reply(
          new StatusLine(response).toString(),
          Optional.of(new String(body, StandardCharsets.ISO_8859_1)));
    } catch (NoHttpResponseException e) {
      return new Reply("empty response", Optional.empty());
    } catch (HttpException e) {
      return new Reply("invalid HTTP response", Optional.empty());
    }
  }
}
