package org.personalcontainers.lab.security;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.real.ProgressReporter;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.ClusterTls;

/** Checks authorization and rate limits on the two public ports of a manager node. */
record ApiAccessChecks(
    ProgressReporter output, RealNode pi1, RealNode mallory, ProbeClients clients) {
  private static final int API_PORT = 7670;
  private static final int AGENT_PORT = 7671;
  private static final byte[] EMPTY_BODY = new byte[0];
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** More than the burst limit of one address. */
  private static final int MAX_REQUESTS = 200;

  private static final List<String> MANAGER_PATHS =
      List.of(
          "/v1/cluster",
          "/v1/status",
          "/v1/spec",
          "/v1/keys",
          "/metrics",
          "/v1/nodes",
          "/v1/history",
          "/v1/nowhere");
  private static final List<String> AGENT_PATHS =
      List.of(
          "/v1/node",
          "/v1/observation",
          "/v1/join-token",
          "/metrics",
          "/v1/bootstrap-candidates",
          "/v1/join-requests",
          "/nowhere");
  private static final List<String> AGENT_WRITE_PATHS =
      List.of("/v1/steps", "/v1/manager", "/v1/membership", "/v1/admissions", "/v1/claims");

  void checkUnauthorizedClients() throws IOException {
    for (ProbeClient client :
        List.of(clients.forger(), clients.unauthenticated(), clients.agent())) {
      for (String path : MANAGER_PATHS) {
        SecurityAssertions.checkEquals(
            client.equals(clients.agent()) ? 403 : 401,
            client.get(pi1.address(), API_PORT, path),
            client + " at " + path);
      }
    }
    for (ProbeClient client : clients.nonManagers()) {
      for (String path : AGENT_PATHS) {
        // Agents can call some endpoints of other agents, so an unknown path is a 404 for them.
        int expected = client.equals(clients.agent()) && path.equals("/nowhere") ? 404 : 403;
        SecurityAssertions.checkEquals(
            expected,
            client.get(pi1.address(), AGENT_PORT, path),
            client + " at the agent's " + path);
      }
      for (String path : AGENT_WRITE_PATHS) {
        int status = client.status(pi1.address(), AGENT_PORT, "POST", path, EMPTY_BODY);
        SecurityAssertions.checkEquals(403, status, client + " at " + path);
      }
    }
    SecurityAssertions.checkEquals(
        200,
        clients.manager().get(pi1.address(), AGENT_PORT, "/v1/node"),
        "a manager at the agent");
    SecurityAssertions.checkEquals(
        200, clients.user().get(pi1.address(), API_PORT, "/v1/cluster"), "a user at the API");
    // A manager certificate can control agents, but the join key is available only to the local
    // manager.
    SecurityAssertions.checkEquals(
        403,
        clients.manager().get(pi1.address(), AGENT_PORT, "/v1/bootstrap-candidates"),
        "a remote manager requesting the join key");
  }

  void checkAnonymousAndInvalidRequests() throws IOException {
    for (String portAndPath :
        List.of("7670/v1/status", "7670/metrics", "7671/v1/observation", "7671/metrics")) {
      String url = "https://" + pi1.address() + ":" + portAndPath;
      String code = mallory.output("curl", "-sk", "-o", "/dev/null", "-w", "%{http_code}", url);
      SecurityAssertions.checkEquals(
          portAndPath.startsWith("7670") ? "401" : "403", code, portAndPath);
    }
    byte[] oversized = new byte[300 * 1024];
    SecurityAssertions.checkEquals(
        413, postUnauthenticated(AGENT_PORT, "/v1/join", oversized), "an oversized join request");
    SecurityAssertions.checkEquals(
        413, postUnauthenticated(API_PORT, "/v1/plan", oversized), "an oversized plan request");
    SecurityAssertions.checkEquals(
        400,
        postUnauthenticated(AGENT_PORT, "/v1/join", new byte[9999]),
        "a malformed join request");
  }

  private int postUnauthenticated(int port, String path, byte[] body) throws IOException {
    return clients.unauthenticated().status(pi1.address(), port, "POST", path, body);
  }

  void checkRateLimits() throws IOException {
    checkRateLimit(AGENT_PORT, "/v1/join/proof");
    SecurityAssertions.checkEquals(
        200,
        clients.manager().get(pi1.address(), AGENT_PORT, "/v1/node"),
        "a manager during the rate limit");
    checkRateLimit(API_PORT, "/v1/enrollments");
    SecurityAssertions.checkEquals(
        200,
        clients.user().get(pi1.address(), API_PORT, "/v1/cluster"),
        "a user during the rate limit");
  }

  private void checkRateLimit(int port, String path) throws IOException {
    ClusterTls tls = ClusterTls.of(clients.unauthenticated().identity());
    InetSocketAddress address = new InetSocketAddress(pi1.address(), port);
    try (BoundedHttpClient client =
        BoundedHttpClient.tls(address, () -> tls, new ExpectedPeer.AnyKey())) {
      int accepted = 0;
      ClientResponse response = client.call("POST", path, EMPTY_BODY, TIMEOUT);
      while (response.status() != 429 && accepted < MAX_REQUESTS) {
        accepted++;
        response = client.call("POST", path, EMPTY_BODY, TIMEOUT);
      }
      SecurityAssertions.checkEquals(
          429,
          response.status(),
          "status after " + accepted + " unauthenticated requests without a pause");
      SecurityAssertions.check(
          response.retryAfter().isPresent(), "the response has no Retry-After header");
      output.report(
          "  %d unauthenticated requests to port %d were accepted before the rate limit applied"
              .formatted(accepted, port));
    }
  }
}
