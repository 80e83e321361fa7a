package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.ExecRequest;
import org.personalcontainers.manager.api.FakeExecAgent;

@Timeout(120)
final class ExecCommandTest {
  private CliFixture cli;
  private FakeExecAgent agent;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cli = CliFixture.of("stack-runs", directory);
    agent = new FakeExecAgent(cli.apiFixture(), directory);
  }

  @AfterEach
  void close() throws IOException {
    cli.close();
    agent.close();
  }

  @Test
  void pipesInputAndReturnsOutputAndExitCode() {
    String input =
        IntStream.range(0, 60_000).mapToObj(i -> i + "ä\0\r\n").collect(Collectors.joining());

    CliResult result = cli.piped(input, "stack", "exec", "-i", "blog", "web", "cat");

    assertEquals("!", result.err());
    assertEquals(input, result.out());
    assertEquals(42, result.code().number());
  }

  @Test
  void passesOptionsAndLeavesLaterOnesToTheCommand() {
    String line =
        "stack exec -i -u www -w /srv -e A=1 -e B -e UNSET --replica 2 blog web -- ls -t --help";

    cli.with("B", "2").run(line.split(" "));

    AgentExecRequest request = agent.requests().getFirst();
    assertEquals("222222222222", request.container());
    assertEquals(
        new ExecRequest.Command(
            List.of("ls", "-t", "--help"),
            true,
            false,
            Optional.empty(),
            Optional.of("www"),
            Optional.of("/srv"),
            List.of("A=1", "B=2")),
        request.command());
  }

  @Test
  void dryRunNamesTheTaskAndRunsNothing() {
    CliResult result = cli.run("stack exec --dry-run --node pi2 blog web sh".split(" "));

    assertEquals(
        new CliResult(ExitCode.SUCCESS, "The command would run in task web.2 on pi2.\n", ""),
        result);
    assertEquals(List.of(), agent.requests());
  }

  @Test
  void reportsUnreachableAgent() throws IOException {
    agent.close();

    CliResult result = cli.run("stack", "exec", "blog", "web", "true");

    assertEquals(ExitCode.UNREACHABLE, result.code());
    assertTrue(result.err().contains("connection to the agent on pi1 failed"), result.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stack exec shop web sh | stack "shop" not found
          stack exec blog ls -l | options must come before the name
          stack exec blog ls /srv | has no service "ls"; available services: db
          app exec blog sh | to select one, run: pcctl stack exec blog SERVICE COMMAND
          app exec blog -it sh | options must come before the name
          stack exec blog db sh | service "db" of stack "blog" has no running task
          stack exec --replica 3 blog web sh | running tasks: web.1 on pi1, web.2 on pi2
          stack exec --node pi3 blog web sh | has no running task on node pi3
          stack exec -it blog web sh | the input device is not a TTY
          stack exec -w srv blog web sh | the working directory must be an absolute path
          stack exec blog web -- | COMMAND
          """)
  void explainsInvalidRequest(String line, String message) {
    CliResult result = cli.run(line.split(" "));

    assertTrue(result.err().contains(message), result.toString());
    assertEquals(List.of(), agent.requests());
  }
}
