package org.personalcontainers.cli.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.http.StreamedResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.InvalidCredentialException;

/** Sends requests with the bearer token from the environment, to a manager of the pinned CA. */
final class TokenTransport implements ApiTransport {
  static final String TOKEN = "PCCTL_TOKEN";

  private final String url;
  private final BoundedHttpClient httpClient;
  private final Map<String, String> headers;

  private TokenTransport(String url, String token, ClusterTls tls) {
    this.url = url;
    this.httpClient =
        BoundedHttpClient.tls(
            ClusterContext.address(url),
            () -> tls,
            new ExpectedPeer.AnyOf(CertificateRole.MANAGER));
    this.headers = Map.of("Authorization", "Bearer " + token);
  }

  static TokenTransport of(CliEnvironment environment) {
    String token = require(environment, TOKEN);
    if (!token.matches("pcctl_\\w+")) {
      throw invalid(TOKEN + " is not a token: a token starts with pcctl_");
    }
    String url = require(environment, "PCCTL_URL");
    return new TokenTransport(url, token, trust(require(environment, "PCCTL_CA")));
  }

  private static String require(CliEnvironment environment, String variable) {
    return environment
        .variable(variable)
        .map(String::strip)
        .orElseThrow(() -> invalid(TOKEN + " is set, but " + variable + " is not"));
  }

  private static ClusterTls trust(String base64) {
    try {
      String pem = new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.US_ASCII);
      return ClusterTls.trusting(CertificatePemCodec.decode(pem));
    } catch (IllegalArgumentException | InvalidCredentialException e) {
      throw invalid("PCCTL_CA is not a base64-encoded certificate");
    }
  }

  private static CliException invalid(String message) {
    return CliException.invalidInput(
        message + "\nSet PCCTL_TOKEN, PCCTL_URL and PCCTL_CA as printed by: pcctl token create");
  }

  @Override
  public String name() {
    return url;
  }

  @Override
  public String contextOption() {
    return "";
  }

  @Override
  public ClientResponse call(String method, String path, byte[] body, Duration timeout)
      throws IOException {
    return httpClient.call(method, path, headers, body, timeout);
  }

  @Override
  public StreamedResponse stream(String method, String path, byte[] body, Duration timeout)
      throws IOException {
    return httpClient.stream(method, path, headers, body, timeout);
  }

  @Override
  public void updateManagers(ClusterStatus status) {}

  @Override
  public void close() {
    httpClient.close();
  }
}
