package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;

/** Checks that docker command lines work, or fail with the pcctl equivalent. */
final class DockerSyntaxTest extends ShopStackFixture {
  private static final String COMPOSE = "services: {web: {image: 'shop:1'}}\n";

  private CliResult run(String line) {
    return fixture.piped(COMPOSE, line.split(" ", -1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "deploy -c FILE shop",
        "deploy shop --compose-file=FILE --prune --detach=false",
        "up --set A=b -d -c - shop",
        "deploy --resolve-image always --with-registry-auth -c FILE shop"
      })
  void deploysWithDockerArguments(String args) throws IOException {
    CliResult result = run("stack " + args.replace("FILE", file("other.yml", COMPOSE)));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(desiredStack().isPresent());
    assertEquals(!args.contains(" -d "), result.out().contains("Running"), result.out());
    assertEquals(args.contains("registry"), result.err().contains("pcctl registry login"));
  }

  @Test
  void createsSecretFromFileOrStandardInput() throws IOException {
    run("secret create --yes a " + file("value", "from a file"));
    run("secret create b -");
    assertTrue(documentText("secret/a").contains(base64("from a file")));
    assertTrue(documentText("secret/b").contains(base64(COMPOSE)));
  }

  @Test
  void hintsNameOnlyExistingCommands() throws IOException {
    String source =
        Files.readString(Path.of("src/main/java/org/personalcontainers/cli/DockerHints.java"));
    List<String> commands =
        Pattern.compile("(?:run:|or) pcctl ([a-z]+ [a-z]+)")
            .matcher(source.replaceAll("\"\\s+\\+ \"", ""))
            .results()
            .map(match -> match.group(1))
            .toList();
    assertTrue(commands.size() > 20, commands.toString());
    commands.forEach(
        command -> assertEquals(ExitCode.SUCCESS, run(command + " --help").code(), command));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "node list, node ls",
    "node inspect --help, node show --help",
    "stack remove --help, stack rm --help",
    "stack services --help, stack ps --help",
    "stats, top",
    "help stack, stack --help",
    "help top, top --help",
    "help stack deploy, stack deploy --help",
    "stack help deploy, stack deploy --help"
  })
  void acceptsDockerName(String docker, String pcctl) {
    assertEquals(ExitCode.SUCCESS, run(docker).code());
    assertEquals(run(pcctl), run(docker));
  }

  @ParameterizedTest
  @CsvSource({
    "ps -a, pcctl stack ps",
    "logs -f web, pcctl stack logs STACK",
    "service scale shop_web=2, pcctl stack scale",
    "service ls, pcctl stack ps",
    "compose -f shop.yml up -d, pcctl stack deploy FILE",
    "compose down, pcctl stack rm",
    "login ghcr.io, pcctl registry login",
    "node update --availability drain pi1, pcctl node drain",
    "stack ls --format json, --output json",
    "secret rm -f token, use --yes",
    "stack deploy -f shop.yml, as an argument",
    "stack deploy -c a.yml -c b.yml shop, docker stack config -c a.yml -c b.yml",
    "stack deploy shop -c, option -c requires a value",
    "stack deploy --prune=false -c - shop, always removes"
  })
  void rejectsWithEquivalent(String docker, String hint) {
    CliResult result = run(docker);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains(hint), result.err());
    assertEquals(Optional.empty(), desiredStack());
  }
}
