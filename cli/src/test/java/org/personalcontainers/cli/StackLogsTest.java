package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.ServiceStatus.Rollout;

/** Tests {@code pcctl stack logs} against the real API with stub agents. */
final class StackLogsTest extends ShopStackFixture {
  private final List<String> requests = Collections.synchronizedList(new ArrayList<>());

  private static StackLogs.Line line(String service, String node, String text) {
    return new StackLogs.Line(
        Instant.EPOCH, new ServiceName(service), node, "t", StackLogs.Stream.STDOUT, text);
  }

  private void stubLogs(StackLogs.Line... lines) {
    fixture
        .apiFixture()
        .setLogSource((node, target) -> {
          requests.add(node.name() + " " + target);
          return new StackLogs(List.of(lines), "1.0", List.of());
        });
  }

  @Test
  void prefixesLinesWithServiceAndNode() {
    stubLogs(line("web", "pi2", "\u001b[31mred\u001b[0m"), line("web", "pi10", "two\u001b[2J"));
    CliResult result = fixture.run("stack", "logs", "blog");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals("web@pi2  | \u001b[31mred\u001b[0m\nweb@pi10 | two\u001b[2J\n", result.out());
    assertEquals(List.of("pi1 /v1/logs?services=db%2Cweb&stack=blog&tail=100"), requests);
  }

  /** Container output can set colors but cannot move the cursor. */
  @Test
  void stripsControlSequencesOnTerminal() {
    stubLogs(line("web", "pi2", "\u001b[31mred\u001b[0m\u001b[2J\u0007\ta\u009bb"));
    CliResult result = fixture.atTerminal("", "stack", "logs", "blog", "web");
    assertEquals("web@pi2 | \u001b[31mred\u001b[0m[2J\tab\n", result.out());
  }

  @ParameterizedTest
  @CsvSource({
    "--tail 5, tail=5",
    "--since 2h, since=7200",
    "--since 10m --tail 3, since=600&stack=blog&tail=3"
  })
  void passesTailAndSinceToAgent(String options, String expected) {
    stubLogs();
    List<String> args = new ArrayList<>(List.of("app", "logs", "blog"));
    args.addAll(List.of(options.split(" ", -1)));
    CliResult result = fixture.run(args.toArray(String[]::new));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(requests.getFirst().contains(expected), requests.toString());
    assertTrue(result.err().contains("web: no log output"), result.err());
  }

  @ParameterizedTest
  @CsvSource({
    "stack logs nix, 'stack \"nix\" not found; available stacks: blog'",
    "stack logs blog wbe, 'stack \"blog\" has no service \"wbe\"; available services: db, web'",
    "stack logs ../x, stack name",
    "stack logs blog --tail x, expected a number",
    "stack logs blog --since x, invalid duration"
  })
  void rejectsInvalidArguments(String args, String expected) {
    stubLogs();
    CliResult result = fixture.run(args.split(" ", -1));
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.out());
    assertTrue(result.err().contains(expected), result.err());
    assertEquals(List.of(), requests);
  }

  @Test
  void reportsServiceThatNeverStarted() throws IOException {
    cluster.stopExecutingSteps();
    fixture.run("stack", "deploy", shop(), "--no-wait");
    stubLogs();
    CliResult result = fixture.run("stack", "logs", "shop");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.err().contains("web: never started"), result.err());
    assertEquals(List.of(), requests);
    reportService(Rollout.STEADY, 0, "no suitable node", 5);
    String error = fixture.run("stack", "logs", "shop").err();
    assertTrue(error.contains("web: no log output and no running tasks: no suitable node"), error);
  }

  @Test
  void reportsUnreachableAgent() {
    CliResult result = fixture.run("stack", "logs", "blog");
    assertEquals(ExitCode.UNREACHABLE, result.code());
    assertTrue(result.err().contains("cannot read container logs on pi1"), result.err());
  }

  /** A busy swarm may return the logs only on a retry. */
  @Test
  void failedDeploymentShowsLastLogLines() throws Exception {
    List<StackLogs.Line> lines =
        List.of(line("web", "pi2", "no database"), line("other", "pi2", "fine"));
    fixture
        .apiFixture()
        .setLogSource((node, target) -> {
          requests.add(node.name() + " " + target);
          if (requests.size() == 1) {
            throw new IOException("timed out");
          }
          return new StackLogs(requests.size() == 2 ? List.of() : lines, "1.0", List.of());
        });
    cluster.stopExecutingSteps();
    Thread swarm = Thread.startVirtualThread(this::rollBackNextDeployment);
    CliResult result = fixture.run("stack", "deploy", shop());
    swarm.join();
    assertEquals(ExitCode.FAILURE, result.code(), result.err());
    assertTrue(result.err().contains("exit code 3\n    | no database\n"), result.err());
    assertFalse(result.err().contains("fine"), result.err());
    assertTrue(requests.getLast().contains("failed=true"), requests.toString());
  }

  private void rollBackNextDeployment() {
    try {
      while (desiredStack().isEmpty()) {
        cluster.awaitChange(cluster.changes(), Duration.ofMillis(100));
      }
      reportService(Rollout.ROLLED_BACK, 1, "exit code 3", 99);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void printsLogsAsJsonAndYaml() {
    stubLogs(line("web", "pi2", "one"));
    for (String format : List.of("json", "yaml")) {
      String out = fixture.run("stack", "logs", "blog", "--output", format).out();
      assertTrue(out.contains("one") && out.contains("1970-01-01T00:00:00Z"), out);
    }
  }

  @Test
  void jsonAndYamlReportEmptyLogs() {
    stubLogs();
    for (String format : List.of("json", "yaml")) {
      String out = fixture.run("app", "logs", "blog", "--output", format).out();
      assertTrue(out.contains("lines") && out.contains("web: no log output"), out);
    }
  }
}
