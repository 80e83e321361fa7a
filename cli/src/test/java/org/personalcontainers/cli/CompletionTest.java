package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests the candidates for shell completion, and the bash script. */
final class CompletionTest extends ShopStackFixture {
  private static final CliResult NOTHING = new CliResult(ExitCode.SUCCESS, "", "");

  /** An underscore at the end of the line means an empty argument. */
  private static CliResult complete(CliFixture node, String line) {
    return node.run(("__complete " + line.replaceFirst("_$", "")).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "sta, stack",
    "help stack dep, deploy",
    "stack logs --ta, --tail",
    "stack ls -o _, table json yaml",
    "stack ls --output=j, --output=json",
    "stack deploy co, core :files",
    "cluster apply --file _, :files",
    "stack remove sh, shop",
    "stack logs --tail 5 shop _, web",
    "stack scale shop _, web=",
    "stack exec -it shop _, web",
    "stack logs missing _, ''",
    "app logs _, ''",
    "node drain _, pi1 pi2 pi3",
    "node drain pi1 _, ''",
    "node admit _, pi9",
    "secret rm _, token",
    "node drain --context missing _, ''",
    "completion _, bash zsh fish",
    "nonsense _, ''"
  })
  void listsCandidates(String line, String expected) throws IOException {
    fixture.run("stack", "deploy", shop(), "--no-wait");
    fixture.run("secret", "set", "token", "--random");
    CliResult result = complete(fixture.with("PCCTL_COMPLETION_TIMEOUT", "60"), line);
    assertEquals("", result.err());
    assertEquals(
        expected,
        result.out().lines().map(row -> row.split("\t", -1)[0]).collect(Collectors.joining(" ")));
  }

  @Test
  void printsNothingIfManagerDoesNotRespond() throws IOException {
    CountDownLatch done = new CountDownLatch(1);
    RequestHandler stalled =
        _ -> {
          done.await();
          return ServerResponse.noContent();
        };
    try (CliFixture node = CliFixture.of(stalled, "manager.sock", directory.resolve("stalled"))) {
      assertEquals(NOTHING, complete(node.with("PCCTL_COMPLETION_TIMEOUT", "1"), "stack rm _"));
      done.countDown();
    }
  }

  @Test
  void printsScriptForEachShell() {
    for (String shell : CompletionCommand.SHELLS) {
      assertTrue(CliResult.run("completion", shell).out().contains(ShellCompleter.COMMAND), shell);
    }
    assertEquals(ExitCode.INVALID_INPUT, CliResult.run("completion", "csh").code());
  }

  @ParameterizedTest
  @CsvSource({
    "'pcctl stack deploy co', co, 'core\\tBuilt in\\n"
        + ":files', '[stack][deploy][co]core compose.yml'",
    "'pcctl top --output=j', j, --output=json, '[top][--output=j]json'",
    "'pcctl node drain ', '', 'pi1\\npi2', '[node][drain][]pi1 pi2'"
  })
  void bashScriptPassesArgumentsAndConvertsCandidates(
      String line, String word, String candidates, String expected) throws Exception {
    file("compose.yml", "");
    file("script", CliResult.run("completion").out());
    String stub = "#!/bin/sh\nshift; printf '[%s]' \"$@\" > args; printf '%b\\n' \"$CANDIDATES\"\n";
    Files.setPosixFilePermissions(
        Path.of(file("pcctl", stub)), PosixFilePermissions.fromString("rwx------"));
    String test =
        ". ./script; COMP_LINE=$0 COMP_POINT=${#0}; _pcctl ./pcctl \"$1\"; cat args; echo"
            + " \"${COMPREPLY[@]}\"";

    assertEquals(
        new ProcessResult(0, expected + "\n", ""),
        ProcessResult.run(
            directory, Map.of("CANDIDATES", candidates), List.of("bash", "-c", test, line, word)));
  }
}
