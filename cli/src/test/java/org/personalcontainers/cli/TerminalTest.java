package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.control.preview.PlanView;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;

/** Runs pcctl as a separate process on a real terminal created by script(1). */
@Timeout(120)
final class TerminalTest {
  private static final String CONTINUES = "The cluster continues in the background. ";

  @TempDir Path directory;

  @Test
  void promptsOnceAndShowsProgress() throws Exception {
    try (CliFixture fixture = CliFixture.of("three-fresh-nodes", directory)) {
      Path file = directory.resolve("cluster.yml");
      Files.writeString(
          file,
          "# mine\n"
              + ClusterYaml.print(fixture.apiFixture().cluster().state().orElseThrow().spec()));
      TerminalSession session = TerminalSession.start(fixture, "cluster apply --file " + file);
      session.await("Apply these changes to cluster home? [y/N] ");
      session.type("y\n");
      assertEquals(0, session.awaitExit());
      assertTrue(session.output().contains("\u001b[4A\u001b[J"), session.output());
      assertTrue(session.output().endsWith("home: converged\r\n\u001b[?7h"), session.output());
    }
  }

  @Test
  void interruptedWatchSaysClusterContinues() throws Exception {
    try (CliFixture fixture = CliFixture.of("three-fresh-nodes", directory)) {
      fixture.apiFixture().cluster().stopExecutingSteps();
      TerminalSession session = TerminalSession.start(fixture, "cluster status --watch");
      session.await("home: reconciling");
      session.type("\u0003");
      session.awaitExit();
      String expected = CONTINUES + "To resume watching, run: pcctl cluster status --watch";
      assertTrue(session.output().contains(expected), session.output());
    }
  }

  /** The request can be slow, so no progress line has been drawn yet. */
  @ParameterizedTest
  @ValueSource(strings = {"node drain pi3 --yes", "cluster bootstrap", "app deploy web --internal"})
  void interruptedRequestSaysClusterContinues(String command) throws Exception {
    ApiFixture apiFixture = ApiFixture.of("nothing-to-do");
    CountDownLatch received = new CountDownLatch(1);
    RequestHandler slow =
        request -> {
          if (!request.method().equals("GET") && !request.query().containsKey("dry_run")) {
            received.countDown();
            new CountDownLatch(1).await();
          }
          return apiFixture.api().handle(request);
        };
    try (CliFixture _ =
            CliFixture.of(_ -> agent(Optional.of("it belongs to home")), "agent.sock", directory);
        CliFixture fixture = CliFixture.of(slow, "manager.sock", directory)) {
      TerminalSession session = TerminalSession.start(fixture, command);
      received.await();
      session.type("\u0003");
      session.awaitExit();
      assertEquals(
          2, session.output().split(Pattern.quote(CONTINUES), -1).length, session.output());
    }
  }

  @Test
  void interruptedDeploymentContinuesInTheCluster() throws Exception {
    ApiFixture apiFixture = ApiFixture.of("stack-runs");
    CountDownLatch watched = new CountDownLatch(1);
    RequestHandler slow =
        request -> {
          if (request.path().equals("/v1/stacks") && request.query().containsKey("hash")) {
            watched.countDown();
            new CountDownLatch(1).await();
          }
          return apiFixture.api().handle(request);
        };
    try (CliFixture fixture = CliFixture.of(slow, "manager.sock", directory)) {
      String command = "app deploy shop:1 --domain shop.example.org --health /healthz";
      TerminalSession session = TerminalSession.start(fixture, command);
      watched.await();
      session.type("\u0003");
      session.awaitExit();
      String expected = "The cluster continues in the background";
      assertTrue(session.output().contains(expected), session.output());
    }
  }

  /** A claimed node has become unreachable. */
  @Test
  void interruptedBootstrapSaysToRunItAgain() throws Exception {
    ApiFixture apiFixture = ApiFixture.of("three-fresh-nodes");
    PlanResponse plan = PlanView.preview(apiFixture.cluster().lastPass().orElseThrow().input());
    BootstrapMessages.Preview preview =
        new BootstrapMessages.Preview("", plan, List.of(), List.of());
    RequestHandler manager =
        request ->
            request.path().equals("/v1/bootstrap/plan")
                ? ServerResponse.json(JsonCodec.of(BootstrapMessages.Preview.class).write(preview))
                : ServerResponse.text(
                    request.path().equals("/v1/cluster") ? 421 : 503, "pi2 is unreachable");
    try (CliFixture _ = CliFixture.of(_ -> agent(Optional.empty()), "agent.sock", directory);
        CliFixture fixture = CliFixture.of(manager, "manager.sock", directory)) {
      TerminalSession session = TerminalSession.start(fixture, "cluster bootstrap --yes");
      session.await("Retrying for up to ");
      session.type("\u0003");
      session.awaitExit();
      assertTrue(
          session.output().contains("does not continue in the background"), session.output());
      assertFalse(session.output().contains(CONTINUES), session.output());
    }
  }

  private static ServerResponse agent(Optional<String> obstacle) {
    BootstrapMessages.Candidates candidates =
        new BootstrapMessages.Candidates(
            Optional.of(new ClusterName("home")),
            new NodeName("pi1"),
            new IpAddress("192.0.2.11"),
            obstacle,
            List.of(),
            Optional.empty());
    return ServerResponse.json(JsonCodec.of(BootstrapMessages.Candidates.class).write(candidates));
  }

  @Test
  void interruptedEditShowsSavedFile() throws Exception {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      fixture.with("EDITOR", "sed -i '1i # mine'");
      TerminalSession session = TerminalSession.start(fixture, "cluster edit");
      interruptAtPrompt(session);
    }
  }

  private static void interruptAtPrompt(TerminalSession session) throws Exception {
    session.await("Apply these changes to cluster home? [y/N] ");
    session.type("\u0003");
    session.awaitExit();
    String saved = session.output().replaceAll("(?s).*Your edits are saved in (\\S+).*", "$1");
    assertTrue(Files.readString(Path.of(saved)).startsWith("# mine\n"), session.output());
    Files.delete(Path.of(saved));
  }

  /** Ctrl-C in the editor goes to the editor. At the prompt, it interrupts pcctl again. */
  @Test
  void ctrlCInEditorDoesNotEndPcctl() throws Exception {
    Path editor = directory.resolve("editor");
    Files.writeString(
        editor,
        """
        trap 'sed -i "1i # mine" "$1"; exit 0' INT
        echo it is open
        while :; do sleep 1; done
        """);
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      fixture.with("EDITOR", "sh " + editor);
      TerminalSession session = TerminalSession.start(fixture, "cluster edit");
      session.await("it is open");
      session.type("\u0003");
      interruptAtPrompt(session);
    }
  }

  @Test
  void secretInputIsNotEchoed() throws Exception {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      TerminalSession session = TerminalSession.start(fixture, "secret set token");
      session.await("Value for secret token: ");
      session.type("planted\n");
      session.await("Enter it again: ");
      session.type("planted\n");
      assertEquals(0, session.awaitExit());
      assertTrue(session.output().contains("token saved"), session.output());
      assertFalse(session.output().contains("planted"), session.output());
    }
  }

  @Test
  void promptsForStackSettingsOnce() throws Exception {
    try (CliFixture fixture = CliFixture.of("stack-runs", directory)) {
      TerminalSession session = TerminalSession.start(fixture, "stack deploy whoami");
      session.await("Domain for whoami: ");
      session.type("whoami.example.org\n");
      session.await("Number of replicas [3]: ");
      session.type("many\n");
      session.await("invalid value \"many\", expected a whole number");
      session.type("2\n");
      assertEquals(0, session.awaitExit(), session::output);
      TerminalSession again = TerminalSession.start(fixture, "stack deploy whoami");
      assertEquals(0, again.awaitExit(), again::output);
      assertTrue(again.output().contains("No changes"), again.output());
      assertFalse(again.output().contains("Domain for"), again.output());
    }
  }

  @Test
  void promptsForDashboardLogin() throws Exception {
    try (CliFixture fixture = CliFixture.of("stack-runs", directory)) {
      TerminalSession session = TerminalSession.start(fixture, "stack deploy core");
      session.await("(leave empty to disable both): ");
      session.type("example.org\n");
      session.await("Dashboard user name (leave empty to disable it): ");
      session.type("me\n");
      session.await("Password for me: ");
      session.type("planted\n");
      session.await("Enter it again: ");
      session.type("planted\n");
      session.await("to disable Portainer (input is hidden): ");
      session.type("\n");
      session.await("(leave empty to skip): ");
      session.type("me@example.org\n");
      assertEquals(0, session.awaitExit(), session::output);
      assertFalse(session.output().contains("planted"), session.output());
      TerminalSession again = TerminalSession.start(fixture, "stack deploy core");
      assertEquals(0, again.awaitExit(), again::output);
      assertTrue(again.output().contains("No changes"), again.output());
      assertFalse(again.output().contains("Domain for"), again.output());
    }
  }

  /** The input would be echoed, and no prompt would be visible. */
  @Test
  void rejectsSecretPromptWhenOutputIsRedirected() throws Exception {
    try (CliFixture fixture = CliFixture.of("nothing-to-do", directory)) {
      TerminalSession session = TerminalSession.start(fixture, "secret set token | cat");
      session.awaitExit();
      assertTrue(session.output().contains("cannot hide the input"), session.output());
    }
  }
}
