package org.personalcontainers.cli.aot;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.personalcontainers.cli.Main;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.core.api.cluster.NodeList;
import org.personalcontainers.core.json.JsonCodec;

/**
 * The training run that the package's postinst script executes to build the AOT caches of pcctl.
 * The JVM loads a whole cache at each start, so the commands that parse cluster.yml and the stack
 * commands each have a separate cache.
 */
final class CliAotTraining {
  private static final List<String> COMMON_COMMANDS =
      List.of(
          "--help",
          "versoin",
          "version",
          "version --output json",
          "version --help",
          "version --outptu json",
          "cluster --help",
          "node ls",
          "top",
          "__complete stack logs --",
          "__complete node show pi",
          "node ls --help");

  private static final List<String> SPEC_COMMANDS =
      List.of(
          "cluster show --help",
          "cluster show --file GOOD",
          "cluster show --file GOOD --output json",
          "cluster show --file GOOD --output yaml",
          "cluster show --file BAD",
          "cluster show --file -",
          "cluster show --file MISSING");

  private static final List<String> STACK_COMMANDS =
      List.of(
          "stack check FILE",
          "stack deploy FILE --no-wait",
          "stack deploy FILE --name " + AotTrainingManagerApi.RUNNING,
          "stack ls",
          "app --help",
          "stack exec -u root " + AotTrainingManagerApi.RUNNING + " web true",
          "stack ps " + AotTrainingManagerApi.RUNNING);

  private static final String COMPOSE_FILE =
      """
      services:
        web:
          image: 'shop:${VERSION:-1}'
          command: [serve, --all]
          environment: {WORD: hello}
          ports: [{target: 8080, published: 8080, mode: host}]
          volumes: ['data:/data']
          networks: [inner]
          configs: [{source: word, target: /word}]
          deploy: {replicas: 2, labels: {a: b}, update_config: {parallelism: 1}}
      networks: {inner: {}}
      volumes: {data: {}}
      configs: {word: {content: '${WORD}'}}
      """;

  /** A minimal spec, which exercises the code paths that fill in defaults. */
  private static final String MINIMAL_SPEC = "cluster: home\nnodes: {pi1: {address: 192.0.2.11}}\n";

  private CliAotTraining() {}

  /** Takes three arguments: the command set to run, a valid cluster.yml and an invalid one. */
  public static void main(String[] args) throws IOException {
    switch (args[0]) {
      case "common" -> {
        run(COMMON_COMMANDS, args);
        // No manager responds in this run, so the commands do not load the JSON parser.
        JsonCodec<NodeList> codec = JsonCodec.of(NodeList.class);
        codec.read(codec.write(new NodeList(List.of(), List.of())));
      }
      case "stacks" -> runStackCommands();
      default -> run(SPEC_COMMANDS, args);
    }
  }

  private static void run(List<String> commands, String[] args) {
    for (String command : commands) {
      run(command.replace("GOOD", args[1]).replace("BAD", args[2]), "/nonexistent");
    }
  }

  private static void run(String command, String runDirectory) {
    Main.run(List.of(command.split(" ", -1)), console(runDirectory));
  }

  private static void runStackCommands() throws IOException {
    Path directory = Files.createTempDirectory("pcctl");
    Path file = directory.resolve("shop.yml");
    Path envFile = directory.resolve(".env");
    try (AotTrainingManagerApi _ = new AotTrainingManagerApi(directory)) {
      Files.writeString(file, COMPOSE_FILE);
      Files.writeString(envFile, "WORD=hello\n");
      STACK_COMMANDS.forEach(
          command -> run(command.replace("FILE", file.toString()), directory.toString()));
    } finally {
      Files.deleteIfExists(file);
      Files.deleteIfExists(envFile);
      Files.deleteIfExists(directory);
    }
  }

  private static CliConsole console(String runDirectory) {
    CliConsole standard = Main.console();
    byte[] piped = MINIMAL_SPEC.getBytes(StandardCharsets.UTF_8);
    return new CliConsole(
        new ByteArrayInputStream(piped),
        standard.out(),
        standard.err(),
        new IsolatedEnvironment(runDirectory));
  }

  /**
   * Contacts no real daemon and reads no user configuration, because this machine may be a cluster
   * node.
   *
   * @param runDirectory the directory of the daemon sockets
   */
  private record IsolatedEnvironment(String runDirectory) implements CliEnvironment {
    @Override
    public int timeoutFactor() {
      return 1;
    }

    @Override
    public Optional<String> variable(String name) {
      boolean selectsCluster = name.matches("PCCTL_(CONTEXT.*|TOKEN|URL|CA)");
      return selectsCluster ? Optional.empty() : Optional.of(runDirectory);
    }

    @Override
    public OutputKind outputKind() {
      return OutputKind.PIPE;
    }

    @Override
    public OptionalInt terminalHeight() {
      return OptionalInt.empty();
    }

    @Override
    public boolean isInputTerminal() {
      return false;
    }

    @Override
    public Optional<String> readHidden(String prompt) {
      return Optional.empty();
    }
  }
}
