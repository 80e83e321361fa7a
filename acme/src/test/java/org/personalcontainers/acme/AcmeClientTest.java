package org.personalcontainers.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.value.EmailAddress;

/** Tests against a stub ACME server that returns 404 for every path that a test does not stub. */
class AcmeClientTest {
  private static final String ORDER = "/order/1";
  private static final String AUTHORIZATION = "/authorization/1";
  private static final String FINALIZATION = "/order/1/finalization";
  private static final String CERTIFICATE = "/certificate/1";
  private static final StubResponse NOT_FOUND =
      StubResponse.problem(404, "malformed", "resource not found");

  /** A self-signed certificate that is valid for 100 years. */
  private static final String PEM =
      """
      -----BEGIN CERTIFICATE-----
      MIIBdTCCARugAwIBAgIUcDaQ7uz0pyVt55rdB+nMruV11FswCgYIKoZIzj0EAwIw
      DzENMAsGA1UEAwwEc3R1YjAgFw0yNjEyMjUyMTIwNTVaGA8yMTI2MTIwMTIxMjA1
      NVowDzENMAsGA1UEAwwEc3R1YjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABEWx
      uAR9f469oPpNeHB2J5RwMWRMG07sUuUQmp1F5xYRIi0cEIoi+FdckImAj50Ew83h
      UeLAjjbOfdpqXlRl8V+jUzBRMB0GA1UdDgQWBBQXh7EOouPw5mLEVhbd1ciPuTMm
      GjAfBgNVHSMEGDAWgBQXh7EOouPw5mLEVhbd1ciPuTMmGjAPBgNVHRMBAf8EBTAD
      AQH/MAoGCCqGSM49BAMCA0gAMEUCIDbYvdjja0fhsRSepnCG3bBVK5yMUR0wxXS4
      wTgT6dMIAiEAsjEb25ktsgrySbdJfkAgWS9La8f/djCMonxqH/S8JMc=
      -----END CERTIFICATE-----
      """;

  private final Map<String, StubResponse> responses = new ConcurrentHashMap<>();
  private HttpServer server;

  private record StubResponse(int status, String type, String json) {
    static StubResponse ok(String json) {
      return new StubResponse(200, "application/json", json);
    }

    static StubResponse problem(int status, String kind, String detail) {
      return new StubResponse(
          status,
          "application/problem+json",
          "{\"type\": \"urn:ietf:params:acme:error:%s\", \"detail\": \"%s\"}"
              .formatted(kind, detail));
    }
  }

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    responses.put(
        "/directory",
        StubResponse.ok(
            "{\"newNonce\": \"%s\", \"newAccount\": \"%s\"}".formatted(url("/nonce"), url("/me"))));
    responses.put("/me", StubResponse.ok("{\"status\": \"valid\"}"));
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
    StubResponse response = responses.getOrDefault(exchange.getRequestURI().getPath(), NOT_FOUND);
    byte[] body = response.json().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", response.type());
    exchange.getResponseHeaders().add("Replay-Nonce", "a-nonce");
    exchange.getResponseHeaders().add("Location", url("/me"));
    exchange.sendResponseHeaders(response.status(), body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  private static PrivateKeyPem key() throws GeneralSecurityException {
    KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
    pairs.initialize(256);
    byte[] key = pairs.generateKeyPair().getPrivate().getEncoded();
    return new PrivateKeyPem(
        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
            .formatted(Base64.getEncoder().encodeToString(key)));
  }

  private AcmeResponse finalizeOrder() throws GeneralSecurityException {
    AcmeRequest.Account account =
        new AcmeRequest.Account(
            URI.create(url("/directory")),
            Optional.empty(),
            new EmailAddress("me@example.org"),
            key());
    return AcmeClient.handle(
        new AcmeRequest.FinalizeOrder(
            account,
            URI.create(url(ORDER)),
            new CertificateDomain("blog.example.org"),
            key(),
            new SolverConfig.Http(new TreeMap<>(), List.of())));
  }

  private void stubPendingOrder() {
    responses.put(
        ORDER,
        StubResponse.ok(
            "{\"status\": \"pending\", \"authorizations\": [\"%s\"]}"
                .formatted(url(AUTHORIZATION))));
  }

  @Test
  void reportsUnknownOrderAsRejected() throws GeneralSecurityException {
    assertEquals(
        new AcmeResponse.Rejected("resource not found", Optional.empty()), finalizeOrder());
  }

  @Test
  void reportsUnknownAuthorizationAsRejected() throws GeneralSecurityException {
    stubPendingOrder();
    assertEquals(
        new AcmeResponse.Rejected("resource not found", Optional.empty()), finalizeOrder());
  }

  private StubResponse order(String status) {
    return StubResponse.ok(
        """
        {
          "status": "%s",
          "identifiers": [{"type": "dns", "value": "blog.example.org"}],
          "authorizations": [],
          "finalize": "%s",
          "certificate": "%s"
        }
        """
            .formatted(status, url(FINALIZATION), url(CERTIFICATE)));
  }

  /** A previous leader finalized the order between two requests of this client. */
  @Test
  void downloadsCertificateOfAlreadyFinalizedOrder() throws GeneralSecurityException {
    responses.put(ORDER, order("ready"));
    responses.put(
        FINALIZATION, StubResponse.problem(403, "orderNotReady", "order is already finalized"));
    responses.put(CERTIFICATE, new StubResponse(200, "application/pem-certificate-chain", PEM));
    server.createContext(
        FINALIZATION,
        exchange -> {
          responses.put(ORDER, order("valid"));
          respond(exchange);
        });
    AcmeResponse.Issued issued = assertInstanceOf(AcmeResponse.Issued.class, finalizeOrder());
    assertEquals("CN=stub", issued.issuer());
  }

  @Test
  void reportsInternalServerErrorAsInconclusive() throws GeneralSecurityException {
    responses.put(ORDER, StubResponse.problem(500, "serverInternal", "try again later"));
    assertEquals(new AcmeResponse.Inconclusive("try again later"), finalizeOrder());
    stubPendingOrder();
    responses.put(AUTHORIZATION, StubResponse.problem(500, "serverInternal", "try again later"));
    assertEquals(new AcmeResponse.Inconclusive("try again later"), finalizeOrder());
  }
}
