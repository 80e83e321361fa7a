package org.personalcontainers.acme.dns;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.personalcontainers.core.spec.DnsCredential;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.toolbox.JSON;
import org.shredzone.acme4j.toolbox.JSONBuilder;

/** A client for a JSON API over HTTPS with bearer token authentication. */
final class DnsApiClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final int OK = 200;
  private static final int FIRST_REDIRECT = 300;
  private static final int MAX_RESPONSE_BYTES = 1024 * 1024;

  private final URI base;
  private final DnsCredential token;
  private final HttpClient client;
  private final Function<JSON, Optional<String>> errorMessage;

  /**
   * Creates a client.
   *
   * @param errorMessage extracts the error message from a response, if it has one
   */
  DnsApiClient(
      URI base,
      DnsCredential token,
      SSLContext trust,
      Function<JSON, Optional<String>> errorMessage) {
    this.base = base;
    this.token = token;
    this.errorMessage = errorMessage;
    this.client = HttpClient.newBuilder().connectTimeout(TIMEOUT).sslContext(trust).build();
  }

  static SSLContext defaultSslContext() throws IOException {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("this JVM does not support TLS", e);
    }
  }

  JSON get(String path) throws IOException, InterruptedException {
    return send(request(path).GET());
  }

  JSON post(String path, JSONBuilder body) throws IOException, InterruptedException {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
  }

  /**
   * Leaves one record. It changes an existing one, which keeps settings such as Cloudflare's proxy.
   */
  void replace(String path, List<JSON> existing, JSONBuilder record)
      throws IOException, InterruptedException {
    List<String> paths = existing.stream().map(it -> path + "/" + it.get("id").asString()).toList();
    if (paths.isEmpty()) {
      post(path, record);
      return;
    }
    send(
        request(paths.getFirst())
            .header("Content-Type", "application/json")
            .method("PATCH", HttpRequest.BodyPublishers.ofString(record.toString())));
    for (String other : paths.subList(1, paths.size())) {
      delete(other);
    }
  }

  void delete(String path) throws IOException, InterruptedException {
    send(request(path).DELETE());
  }

  static String urlEncode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(base.resolve(path))
        .timeout(TIMEOUT)
        .header("Authorization", "Bearer " + token.value());
  }

  private JSON send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = execute(request.build());
    JSON body = json(response.body());
    boolean success = response.statusCode() >= OK && response.statusCode() < FIRST_REDIRECT;
    Optional<String> problem = errorMessage.apply(body);
    if (!success || problem.isPresent()) {
      throw new IOException(
          "%s rejected the request (HTTP %d): %s"
              .formatted(base.getHost(), response.statusCode(), problem.orElse("no reason given")));
    }
    return body;
  }

  private HttpResponse<byte[]> execute(HttpRequest request)
      throws IOException, InterruptedException {
    try {
      return client.send(
          request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
    } catch (IOException e) {
      throw new IOException(base.getHost() + " does not respond: " + ExceptionMessages.of(e), e);
    }
  }

  /** Returns an empty object if the body is not JSON, such as a proxy's error page. */
  private static JSON json(byte[] body) {
    try {
      return body.length == 0 ? JSON.empty() : JSON.parse(new String(body, StandardCharsets.UTF_8));
    } catch (AcmeProtocolException e) {
      return JSON.empty();
    }
  }
}
