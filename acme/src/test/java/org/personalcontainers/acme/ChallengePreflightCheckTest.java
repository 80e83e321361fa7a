package org.personalcontainers.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.acme.Http01Solver.ChallengePreflightCheck;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;

class ChallengePreflightCheckTest {
  private static final ChallengeToken TOKEN = new ChallengeToken("a-token-that-is-long-enough");
  private static final IpAddress HERE = new IpAddress("127.0.0.1");

  /** A loopback address on which nothing listens. */
  private static final IpAddress NOT_LISTENING = new IpAddress("127.0.0.9");

  private static final IpAddress OTHER = new IpAddress("127.0.0.2");

  /** Accepts connections and never responds, as if filtered. */
  private static final IpAddress UNRESPONSIVE = new IpAddress("127.0.0.3");

  private HttpServer server;
  private String responseBody = "";

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(HERE.value(), 0), 0);
    server.createContext(
        "/.well-known/acme-challenge/" + TOKEN,
        exchange -> {
          byte[] body = responseBody.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  private Optional<String> problem(IpAddress... ingressAddresses) throws InterruptedException {
    return problem(Duration.ofMinutes(1), ingressAddresses);
  }

  private Optional<String> problem(Duration timeout, IpAddress... ingressAddresses)
      throws InterruptedException {
    TreeMap<ChallengeToken, String> keyAuthorizations = new TreeMap<>();
    keyAuthorizations.put(TOKEN, "key-authorization");
    return new ChallengePreflightCheck(
            new ChallengeProbe(
                new DomainName("blog.example.org"), server.getAddress().getPort(), timeout),
            keyAuthorizations,
            List.of(ingressAddresses),
            Duration.ZERO)
        .problem();
  }

  @Test
  void passesWithCorrectResponseAndIgnoresClosedPorts() throws InterruptedException {
    responseBody = "key-authorization";
    assertEquals(Optional.empty(), problem(HERE));
    assertEquals(Optional.empty(), problem(HERE, NOT_LISTENING));
  }

  @Test
  void failsOnWrongResponse() throws InterruptedException {
    responseBody = "wrong response";
    assertTrue(problem(HERE).orElse("").contains("127.0.0.1"));
  }

  @Test
  void passesIfAtLeastOneNodeRespondsCorrectly() throws IOException, InterruptedException {
    responseBody = "key-authorization";
    int port = server.getAddress().getPort();
    HttpServer other = HttpServer.create(new InetSocketAddress(OTHER.value(), port), 0);
    other.start();
    try (ServerSocket unresponsive =
        new ServerSocket(port, 1, InetAddress.ofLiteral(UNRESPONSIVE.value()))) {
      boolean passed = false;
      for (int tries = 0; tries < 30 && !passed; tries++) {
        passed = problem(Duration.ofSeconds(1), OTHER, UNRESPONSIVE, HERE).isEmpty();
      }
      assertTrue(passed, unresponsive::toString);
      String problem = problem(NOT_LISTENING, OTHER).orElse("");
      assertTrue(problem.contains("127.0.0.2 does not serve"), problem);
    } finally {
      other.stop(0);
    }
  }

  @Test
  void failsIfNoNodeListens() throws InterruptedException {
    assertTrue(problem(NOT_LISTENING).orElse("").contains("pcctl stack deploy core"));
  }
}
