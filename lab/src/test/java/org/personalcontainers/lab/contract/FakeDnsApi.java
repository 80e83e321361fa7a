package org.personalcontainers.lab.contract;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.personalcontainers.lab.real.HostCommand;
import org.shredzone.acme4j.toolbox.JSON;

/**
 * A local HTTPS fake of a DNS provider's API. It follows the provider's documentation and has not
 * been compared with the real API, which the lab cannot reach.
 */
abstract class FakeDnsApi implements AutoCloseable {
  static final String TOKEN = "a-token";
  private static final char[] PASSWORD = "changeit".toCharArray();

  private final HttpsServer server;
  private final SSLContext tls;
  private final Map<Long, DnsRecord> records = new TreeMap<>();
  private long lastId = 3_000_000_000L;

  /** A record with its fully qualified name. */
  record DnsRecord(String type, String name, String content) {}

  /** A request to the API. */
  record ApiRequest(String method, String path, Map<String, String> query, JSON body) {}

  /** A response from the API. */
  record ApiResponse(int status, String json) {}

  FakeDnsApi() throws IOException, GeneralSecurityException {
    KeyStore store = store();
    tls = tls(store);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", this::serve);
    server.start();
  }

  private static KeyStore store() throws IOException, GeneralSecurityException {
    Path file = Files.createTempDirectory("fake-dns-api").resolve("store");
    HostCommand.of(
            Stream.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-genkeypair -keyalg EC -alias api -dname CN=localhost",
                    "-ext san=dns:localhost -storetype PKCS12 -storepass changeit -keystore",
                    file.toString())
                .flatMap(arguments -> Arrays.stream(arguments.split(" ", -1)))
                .toList())
        .output();
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD);
    }
    return store;
  }

  private static SSLContext tls(KeyStore store) throws GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD);
    KeyStore trusted = store;
    trusted.setCertificateEntry("known", store.getCertificate("api"));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return tls;
  }

  /** Returns a TLS context that trusts this server. */
  SSLContext trust() {
    return tls;
  }

  URI address(String path) {
    return URI.create("https://localhost:" + server.getAddress().getPort() + path);
  }

  /** Handles an authorized request as the provider documents it. */
  abstract ApiResponse handle(ApiRequest request);

  abstract ApiResponse unauthorized();

  private void serve(HttpExchange exchange) throws IOException {
    boolean authorized =
        ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
    ApiResponse response = authorized ? handle(parseRequest(exchange)) : unauthorized();
    byte[] body = response.json().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static ApiRequest parseRequest(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    return new ApiRequest(
        exchange.getRequestMethod(),
        exchange.getRequestURI().getPath(),
        query(Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("")),
        body.isEmpty() ? JSON.empty() : JSON.parse(body));
  }

  private static Map<String, String> query(String raw) {
    return Arrays.stream(raw.split("&", -1))
        .map(pair -> pair.split("=", 2))
        .filter(pair -> pair.length == 2)
        .collect(
            Collectors.toMap(
                pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
  }

  synchronized long add(DnsRecord record) {
    records.put(++lastId, record);
    return lastId;
  }

  synchronized boolean remove(String id) {
    return records.remove(Long.valueOf(id)) != null;
  }

  synchronized boolean update(String id, String content) {
    return records.computeIfPresent(
            Long.valueOf(id), (_, old) -> new DnsRecord(old.type(), old.name(), content))
        != null;
  }

  synchronized boolean contains(DnsRecord record) {
    return records.containsValue(record);
  }

  synchronized Set<String> txtRecords(String name) {
    return records.values().stream()
        .filter(record -> record.name().equals(name))
        .map(DnsRecord::content)
        .map(content -> content.replace("\"", ""))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the records of a name as a JSON array. The format receives each record's id and
   * content.
   */
  synchronized String listAsJson(ApiRequest request, String format) {
    return records.entrySet().stream()
        .filter(entry ->
            entry.getValue().name().equals(request.query().get("name"))
                && entry.getValue().type().equals(request.query().get("type")))
        .map(entry ->
            format.formatted(entry.getKey(), entry.getValue().content().replace("\"", "\\\"")))
        .collect(Collectors.joining(",", "[", "]"));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
