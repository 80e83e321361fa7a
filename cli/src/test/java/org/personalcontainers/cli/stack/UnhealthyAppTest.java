package org.personalcontainers.cli.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.CliFixture;
import org.personalcontainers.cli.CliResult;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Tests an app that is running but fails its health check, against the real API. */
final class UnhealthyAppTest {
  private static final StackName SHOP = new StackName("shop");

  @TempDir Path directory;
  private final ApiFixture apiFixture = ApiFixture.of("stack-runs");
  private final ManagerApi api = apiFixture.api();
  private final Deque<RollbackOutcome> outcomes = new ConcurrentLinkedDeque<>();
  private final AtomicInteger status = new AtomicInteger(200);
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private HttpsServer server;
  private CliFixture fixture;

  /** What happens to a rollback request. */
  private enum RollbackOutcome {
    REJECTED,
    APPLIED,
    RESPONSE_LOST
  }

  @BeforeEach
  void open() throws Exception {
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(SelfSignedTls.forLocalhost(directory)));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(status.get(), -1);
          exchange.close();
        });
    server.start();
    fixture = CliFixture.of(this::handle, "manager.sock", directory);
  }

  @AfterEach
  void close() throws IOException {
    fixture.close();
    server.stop(0);
  }

  private ServerResponse handle(ServerRequest request) throws InterruptedException {
    boolean isRollback = request.path().endsWith("/rollback");
    RollbackOutcome outcome =
        isRollback && !outcomes.isEmpty() ? outcomes.pop() : RollbackOutcome.APPLIED;
    ServerResponse lost = ServerResponse.text(503, "the cluster has no leader");
    return switch (outcome) {
      case REJECTED -> lost;
      case APPLIED -> api.handle(request);
      case RESPONSE_LOST -> {
        assertEquals(200, api.handle(request).status());
        yield lost;
      }
    };
  }

  private ExitCode deploy(String image) {
    return deploy(image, "--health=/healthz");
  }

  /** Deploys like pcctl app deploy, but with a different ingress port. */
  private ExitCode deploy(String image, String option) {
    String domain = "--domain=shop.example.org";
    CliResult file = fixture.run("app", "deploy", image, "--name=shop", domain, option, "--show");
    byte[] text = file.out().getBytes(StandardCharsets.UTF_8);
    ValidatedStack app =
        ValidatedStack.of(ComposeInput.ofApp("app " + image, text), VariableValues.NONE);
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    CliEnvironment environment =
        new CliResult.FakeEnvironment(fixture.variables(), CliEnvironment.OutputKind.PIPE);
    CliConsole console = new CliConsole(InputStream.nullInputStream(), out, out, environment);
    ParseResult args = new CommandLine(new StackDeployCommand().spec()).parseArgs("shop");
    AppHealthCheck healthCheck =
        new AppHealthCheck(server.getAddress().getPort(), 8, 3, Duration.ofMillis(1));
    try (ApiClient client = new EndpointResolver(console).localManager()) {
      StackChangeFlow flow =
          new StackChangeFlow(
              client,
              args,
              console,
              SHOP,
              StackChangeFlow.Goal.HEALTHY,
              Optional.of(app.file()),
              healthCheck);
      return flow.execute(flow.deployRequest(app));
    }
  }

  private void assertPrinted(String part) {
    String printed = output.toString(StandardCharsets.UTF_8);
    assertTrue(printed.contains(part), printed);
  }

  private ContentHash desiredContent() {
    return apiFixture.cluster().state().orElseThrow().stacks().get(SHOP)
            instanceof DesiredStack.Running run
        ? run.content()
        : fail("the desired state of shop is not running");
  }

  /** This happens when the user repeats the command after a lost response. */
  @Test
  void unchangedUnhealthyAppFails() {
    assertEquals(ExitCode.SUCCESS, deploy("shop:1"));
    status.set(502);
    assertEquals(ExitCode.FAILURE, deploy("shop:1"));
    assertPrinted("No changes: stack shop is up to date\n");
    assertPrinted("https://shop.example.org/healthz returns 502: the app is running but unhealthy");
    assertPrinted("hint: to roll back, run: pcctl app rollback shop\n");
  }

  /** The app has no health path. */
  @Test
  void warnsButKeepsAppWithoutHealthPath() {
    assertEquals(ExitCode.SUCCESS, deploy("shop:1", "--port=81"));
    ContentHash before = desiredContent();
    status.set(502);
    assertEquals(ExitCode.SUCCESS, deploy("shop:2", "--port=81"));
    assertPrinted(
        "https://shop.example.org returns 502: the container does not respond on port 81");
    assertNotEquals(before, desiredContent());
  }

  private void assertRollsBack() {
    assertEquals(ExitCode.SUCCESS, deploy("shop:1"));
    ContentHash before = desiredContent();
    status.set(502);
    assertEquals(ExitCode.FAILURE, deploy("shop:2"));
    assertPrinted("Rolling back to the previous version\n");
    assertEquals(before, desiredContent());
  }

  /** On a slow disk, the deployment itself can cause the leader to lose its lease. */
  @Test
  void rollsBackAfterLeaderElection() {
    outcomes.addAll(List.of(RollbackOutcome.REJECTED, RollbackOutcome.REJECTED));
    assertRollsBack();
  }

  @Test
  void rollsBackOnceDespiteLostResponse() {
    outcomes.addAll(List.of(RollbackOutcome.APPLIED, RollbackOutcome.RESPONSE_LOST));
    assertRollsBack();
  }
}
