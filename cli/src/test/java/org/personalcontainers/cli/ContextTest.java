package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerLimits;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.ClusterCa;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests remote access through contexts, against the real API over TLS. */
final class ContextTest {
  @TempDir Path directory;
  private final ApiFixture cluster = ApiFixture.of("nothing-to-do");
  private final ManagerApi api = cluster.api();
  private CliFixture node;
  private BoundedHttpServer https;
  private Map<String, String> laptopVariables = new HashMap<>();

  @BeforeEach
  void open() throws IOException {
    node = CliFixture.of(api, "manager.sock", directory.resolve("node"));
    https = serve(cluster.identity(), api);
    Path home = Files.createDirectories(directory.resolve("laptop"));
    laptopVariables = Map.of("HOME", home.toString(), "PCCTL_RUN", home.toString());
  }

  static BoundedHttpServer serve(TlsIdentity identity, RequestHandler handler) throws IOException {
    return BoundedHttpServer.tls(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        () -> ClusterTls.of(identity),
        ServerLimits.forDaemon(),
        handler);
  }

  @AfterEach
  void close() throws IOException {
    https.close();
    node.close();
  }

  @Test
  void enrolledUserHasRemoteAccessUntilContextIsRemoved() throws IOException {
    CliResult added = runOnLaptop(code(), "context", "add", "home", url(https));
    assertEquals(ExitCode.SUCCESS, added.code(), added.err());
    CliResult status = runOnLaptop("", "cluster", "status");
    assertEquals(ExitCode.SUCCESS, status.code(), status.err());
    assertTrue(status.out().startsWith("Cluster:  home "), status.out());

    assertTrue(runOnLaptop("", "context", "ls").out().contains("*        home  " + url(https)));
    CliResult label = runOnLaptop("", "node", "label", "pi2", "media=yes", "--yes");
    assertEquals(ExitCode.SUCCESS, label.code(), label.err());
    String history = node.run("cluster", "history").out();
    assertTrue(history.lines().anyMatch(line -> line.matches("2 .* anna +label pi2")), history);
    Path key = directory.resolve("laptop/.config/pcctl/contexts/home/identity.pem");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(key)));

    CliResult removed = runOnLaptop("", "context", "rm", "home", "--output", "json");
    assertEquals(ExitCode.SUCCESS, removed.code(), removed.toString());
    assertFalse(Files.exists(key));
    assertEquals(ExitCode.UNREACHABLE, runOnLaptop("", "cluster", "status").code());
  }

  @Test
  void metricsRoleCannotRunCommands() throws IOException {
    String json = node.run("user", "add", "prometheus", "--metrics", "--output", "json").out();
    CliResult added = runOnLaptop(codeIn(json), "context", "add", "monitoring", url(https));
    assertEquals(ExitCode.SUCCESS, added.code(), added.err());
    assertTrue(added.out().contains(".config/pcctl/contexts/monitoring/identity.pem"), added.out());
    assertEquals(
        ExitCode.UNREACHABLE,
        runOnLaptop("", "cluster", "status").code(),
        "a metrics context must not become the current one");
    CliResult status = runOnLaptop("", "cluster", "status", "--context", "monitoring");
    assertEquals(ExitCode.FAILURE, status.code(), status.out());
    assertTrue(status.err().contains("role metrics cannot access this endpoint"), status.err());
    assertEquals(ExitCode.INVALID_INPUT, node.run("user", "add", "anna", "--role", "king").code());
  }

  @Test
  void usesCurrentContext() throws IOException {
    runOnLaptop(code(), "context", "add", "home", url(https));
    runOnLaptop(code(), "context", "add", "shop", url(https));
    assertTrue(runOnLaptop("", "context", "ls").out().contains("*        shop  "));
    assertEquals(ExitCode.SUCCESS, runOnLaptop("", "context", "use", "home").code());
    assertTrue(runOnLaptop("", "context", "ls").out().contains("*        home  "));
    CliResult unknown = runOnLaptop("", "context", "use", "hmoe");
    assertEquals(ExitCode.INVALID_INPUT, unknown.code());
    assertTrue(unknown.err().contains("hmoe") && unknown.err().contains("home"), unknown.err());
    assertTrue(runOnLaptop("", "context", "ls").out().contains("*        home  "));
  }

  @Test
  void managerNodePrefersLocalCluster() {
    CliResult added = node.piped(code(), "context", "add", "shop", url(https));
    assertEquals(ExitCode.SUCCESS, added.code(), added.err());
    assertTrue(
        added.out().startsWith("Context saved. On this node, pcctl still uses the local cluster"),
        added.out());
    assertEquals(added.out(), node.run("context", "use", "shop").out());
    String remote = runOnLaptop(code(), "context", "add", "shop", url(https)).out();
    assertEquals("Current context is now shop (" + url(https) + ").\n", remote);
  }

  @Test
  void enrollmentCodeIsSingleUse() {
    String code = code();
    assertEquals(ExitCode.SUCCESS, runOnLaptop(code, "context", "add", "home", url(https)).code());
    CliResult again = runOnLaptop(code, "context", "add", "again", url(https));
    assertEquals(ExitCode.FAILURE, again.code());
    assertTrue(again.err().startsWith("error: invalid enrollment code"), again.err());
    assertEquals(
        ExitCode.INVALID_INPUT,
        runOnLaptop("nonsense", "context", "add", "other", url(https)).code());
    assertEquals(
        ExitCode.INVALID_INPUT,
        runOnLaptop(code, "context", "add", "other", "http://pi1:7670").code());
  }

  @Test
  void unreachableManagerSuggestsFirewall() throws IOException {
    String closed = url(https);
    https.close();
    CliResult added = runOnLaptop(code(), "context", "add", "home", closed);
    String port = closed.replaceFirst(".*:", "does the firewall allow port ");
    assertTrue(added.err().contains(port + "?"), added.err());
  }

  @Test
  void rejectsManagerOfAnotherCluster() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    ApiFixture other = ApiFixture.of("nothing-to-do");
    try (BoundedHttpServer impostor = serve(other.identity(), api)) {
      Files.delete(contextFile("managers"));
      Files.writeString(contextFile("url"), url(impostor) + "\n");
      CliResult status = runOnLaptop("", "cluster", "status");
      assertEquals(ExitCode.UNREACHABLE, status.code());
      assertTrue(status.err().contains("unexpected peer at"), status.err());
    }
  }

  @Test
  void discoversManagersOnAddOrNextStatus() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    List<String> all =
        List.of(url(https), "https://192.168.1.12:7670", "https://192.168.1.13:7670");
    assertEquals(all, Files.readAllLines(contextFile("managers")));

    Files.delete(contextFile("managers"));
    CliResult status = runOnLaptop("", "cluster", "status");
    assertEquals(ExitCode.SUCCESS, status.code(), status.err());
    assertEquals(all, Files.readAllLines(contextFile("managers")));
  }

  @Test
  void failsOverAndRemembersReachableManager() throws IOException {
    String dead = url(https);
    assertEquals(ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", dead).code());
    try (BoundedHttpServer next = serve(cluster.identity(), api)) {
      https.close();
      Files.writeString(contextFile("managers"), dead + "\n" + url(next) + "\n");
      CliResult status = runOnLaptop("", "cluster", "status");
      assertEquals(ExitCode.SUCCESS, status.code(), status.err());
      // A port that was just closed can refuse the connection, or reset it during the handshake.
      assertTrue(
          status.err().startsWith("warning: cannot ")
              && status.err().contains(dead.replace("https://", "")),
          status.err());
      assertTrue(status.err().endsWith("; trying " + url(next) + "\n"), status.err());

      CliResult again = runOnLaptop("", "cluster", "status");
      assertEquals(ExitCode.SUCCESS, again.code(), again.err());
      assertEquals("", again.err());
      assertTrue(
          runOnLaptop("", "context", "ls").out().contains(dead),
          "the original URL is still listed");
    }
  }

  /** The removed manager still has a manager certificate and was not notified. */
  @Test
  void skipsRemovedManagerThatIsStillRunning() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    try (BoundedHttpServer removed =
        serve(cluster.identity(), request -> ServerResponse.text(401, "unknown user"))) {
      Files.writeString(contextFile("managers"), url(removed) + "\n");
      CliResult status = runOnLaptop("", "cluster", "status");
      assertEquals(ExitCode.SUCCESS, status.code(), status.err());
      assertEquals(url(https), Files.readAllLines(contextFile("managers")).getFirst());
    }
  }

  @Test
  void followsEventsOnNextManager() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    RequestHandler withoutLeader =
        request ->
            request.path().endsWith("/stream")
                ? ServerResponse.text(503, "no leader")
                : api.handle(request);
    try (BoundedHttpServer first = serve(cluster.identity(), withoutLeader);
        BoundedHttpServer second =
            serve(
                cluster.identity(),
                request -> ServerResponse.text(400, "second: " + request.path()))) {
      Files.writeString(contextFile("managers"), url(first) + "\n" + url(second) + "\n");
      CliResult follow = runOnLaptop("", "events", "--follow");
      assertTrue(follow.err().contains("second: /v1/events/stream"), follow.err());
    }
  }

  @Test
  void listsEveryUnreachableManager() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    String other = url(https).replace("127.0.0.1", "127.0.0.2");
    Files.writeString(contextFile("managers"), other + "\n");
    https.close();
    CliResult status = runOnLaptop("", "cluster", "status");
    assertEquals(ExitCode.UNREACHABLE, status.code());
    assertTrue(
        status.err().startsWith("error: no manager of context home is reachable\n"), status.err());
    assertTrue(status.err().contains("  cannot connect to 127.0.0.1:"), status.err());
    assertTrue(status.err().contains("  cannot connect to 127.0.0.2:"), status.err());
  }

  /** The first manager may have applied the request before it lost power. */
  @Test
  void doesNotResendChangeToAnotherManager() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    List<String> requests = new CopyOnWriteArrayList<>();
    RequestHandler crashing =
        request -> {
          requests.add(request.method() + " " + request.path());
          throw new InterruptedException("simulated power failure");
        };
    RequestHandler next =
        request -> {
          requests.add("second manager: " + request.path());
          return api.handle(request);
        };
    try (BoundedHttpServer first = serve(cluster.identity(), crashing);
        BoundedHttpServer second = serve(cluster.identity(), next)) {
      Files.writeString(contextFile("managers"), url(first) + "\n" + url(second) + "\n");
      CliResult result = runOnLaptop("", "user", "enroll", "berta");
      assertEquals(ExitCode.UNREACHABLE, result.code(), result.out());
      assertTrue(
          result.err().startsWith("error: connection to " + url(first) + " was lost: "),
          result.err());
      assertTrue(
          result.err().contains("hint: the request may or may not have been applied"),
          result.err());
      assertEquals(List.of("POST /v1/users/berta/enrollment"), requests);
    }
  }

  @Test
  void warnsOncePerCommandAboutExpiringCertificate() {
    cluster.advanceClock(Duration.ofDays(-345));
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    cluster.advanceClock(Duration.ofDays(345));
    CliResult status = runOnLaptop("", "cluster", "status");
    assertEquals(ExitCode.SUCCESS, status.code(), status.err());
    assertTrue(
        status.err().startsWith("warning: your certificate for context home expires on 2"),
        status.err());
    assertTrue(status.err().contains("pcctl user enroll NAME"), status.err());
    CliResult twoConnections = runOnLaptop("", "app", "deploy", "nginx", "--internal", "--dry-run");
    assertEquals(ExitCode.SUCCESS, twoConnections.code(), twoConnections.err());
    assertEquals(2, twoConnections.err().split(" expires on ", -1).length, twoConnections.err());
  }

  @Test
  void expiredCertificateShowsRemedy() throws IOException {
    assertEquals(
        ExitCode.SUCCESS, runOnLaptop(code(), "context", "add", "home", url(https)).code());
    ClusterCa ca = ClusterCa.create(new ClusterId("c1"));
    TlsIdentity anna = TlsIdentity.selfSigned("anna");
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    Files.writeString(
        contextFile("identity.pem"),
        anna.pem().replaceFirst("(?s)-----BEGIN CERTIFICATE-----.*", "")
            + CertificatePemCodec.encode(
                ca.issue(anna.publicKey(), CertificateRole.USER, "anna", yesterday))
            + CertificatePemCodec.encode(ca.certificate()));
    CliResult status = runOnLaptop("", "cluster", "status");
    assertEquals(ExitCode.FAILURE, status.code());
    assertTrue(
        status.err().startsWith("error: your certificate for context home expired on 2"),
        status.err());
    String remedy = "pcctl context rm home && pcctl context add home " + url(https);
    assertTrue(status.err().contains(remedy), status.err());
  }

  private Path contextFile(String file) {
    return directory.resolve("laptop/.config/pcctl/contexts/home").resolve(file);
  }

  private String code() {
    node.run("user", "add", "anna", "--role", "admin");
    String json = node.run("user", "enroll", "anna", "--output", "json").out();
    return codeIn(json);
  }

  static String codeIn(String json) {
    return json.replaceAll("(?s).*\"code\": \"([^\"]+)\".*", "$1");
  }

  static String url(BoundedHttpServer server) {
    return "https://127.0.0.1:" + server.address().getPort();
  }

  private CliResult runOnLaptop(String input, String... args) {
    return CliResult.runIn(
        new CliResult.FakeEnvironment(laptopVariables, CliEnvironment.OutputKind.PIPE),
        input + "\n",
        args);
  }
}
