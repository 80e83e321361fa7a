package org.personalcontainers.agent.docker.stack;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.DockerComposeFile;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.StackName;

/**
 * Runs {@code docker stack deploy}. The compose file is passed on stdin, so that its secrets are
 * not visible to other processes. The command runs with an empty environment and without the node's
 * Docker client configuration.
 *
 * @param runDirectory a directory in memory, for the registry credentials
 */
public record DockerStackDeployCommand(
    CommandRunner runner, Path runDirectory, Supplier<Fact<SwarmStatus>> cluster) {
  /** Docker gets no file that was not parsed, because it could read it differently. */
  static final DaemonResult UNREADABLE =
      new DaemonResult.Rejected(
          "this agent cannot parse the stack's compose file; upgrade all nodes to the same version, and deploy the stack again");

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String NO_CONFIG = "/nonexistent";
  private static final int MAX_ERROR_LENGTH = 300;

  private static final List<String> ENVIRONMENT =
      List.of(
          "env",
          "-i",
          "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
          "DOCKER_HOST=unix:///run/docker.sock");
  private static final String DETACH = "--detach=true";
  private static final List<String> DEPLOY =
      List.of("docker", "stack", "deploy", DETACH, "--resolve-image", "never", "-c", "-");

  /**
   * Errors that depend on the swarm's current state and not on the compose file. For example, a
   * network of the stack may still be being deleted after the stack was removed. A missing external
   * network has a different message.
   */
  private static final Pattern TRANSIENT_ERROR =
      Pattern.compile(
          "does not have a leader|lost leader|update out of sequence|not a swarm manager|needs to"
              + " be unlocked|Cannot connect to the Docker daemon|failed to connect to the"
              + " docker API|error during connect|context"
              + " (deadline exceeded|canceled)|DeadlineExceeded|connection"
              + " (refused|reset)|transport is closing|i/o timeout|\\bEOF$|network \\S+ not"
              + " found|code ="
              + " (Aborted|Canceled|DeadlineExceeded|Internal|NotFound|Unavailable|Unknown)\\b",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern MISSING_NETWORK =
      Pattern.compile("network \"([^\"]+)\" is declared as external, but could not be found");

  /** The two errors that quote a setting's value, which can be a secret. */
  private static final Pattern INTERPOLATION_ERROR =
      Pattern.compile("(invalid interpolation format for [^:]*).*");

  private static final Pattern TEMPLATE_ERROR = Pattern.compile(".*?expanding env \"([^=]*).*");
  private static final String TEMPLATE_MESSAGE =
      "swarm reads the value of environment variable $1 as a template, which is invalid; use a value without {{";

  /** Deploys the given services and leaves the stack's other services unchanged. */
  DaemonResult deploy(StackName name, RenderedStack stack) {
    return run(stack, NO_CONFIG, name.value());
  }

  /**
   * Also sends the registry credentials in a config.json. The CLI reads them only from a file, so
   * they are in a directory that only root can read while it runs.
   */
  DaemonResult deploy(StackName name, RenderedStack stack, String clientConfig) {
    try {
      Path directory = Files.createTempDirectory(runDirectory, "personal-containers-login-");
      Path file = directory.resolve("config.json");
      try {
        Files.writeString(file, clientConfig);
        return run(stack, directory.toString(), "--with-registry-auth", name.value());
      } finally {
        Files.deleteIfExists(file);
        Files.delete(directory);
      }
    } catch (IOException e) {
      return new DaemonResult.Indeterminate("cannot pass the registry credentials to Docker: " + e);
    }
  }

  private DaemonResult run(RenderedStack stack, String configDirectory, String... arguments) {
    Optional<String> input = ComposeYaml.parse(stack).map(DockerComposeFile::print);
    if (input.isEmpty()) {
      return UNREADABLE;
    }
    List<String> argv = new ArrayList<>(ENVIRONMENT);
    argv.add("DOCKER_CONFIG=" + configDirectory);
    argv.addAll(DEPLOY);
    argv.addAll(List.of(arguments));
    CommandRunner.Result result = runner.run(TIMEOUT, argv, input.get());
    // The CLI of Docker 25 does not have this option, and always detaches.
    if (result instanceof CommandRunner.Exited(_, _, String stderr)
        && stderr.startsWith("unknown flag: --detach")) {
      result = runner.run(TIMEOUT, argv.stream().filter(not(DETACH::equals)).toList(), input.get());
    }
    return switch (result) {
      case CommandRunner.Exited(int exitCode, String output, String stderr) when exitCode == 0 ->
          new DaemonResult.Done();
      case CommandRunner.Exited(int exitCode, String output, String stderr) ->
          classifyFailure(exitCode, extractError(stderr));
      case CommandRunner.Failed failure ->
          new DaemonResult.Indeterminate(
              "docker stack deploy timed out after " + TIMEOUT.toSeconds() + "s");
    };
  }

  private DaemonResult classifyFailure(int exitCode, String error) {
    String reason = error.isEmpty() ? "docker stack deploy exited with code " + exitCode : error;
    return error.isEmpty() || TRANSIENT_ERROR.matcher(error).find() || isFalseMissingNetwork(error)
        ? new DaemonResult.Indeterminate(reason)
        : new DaemonResult.Rejected(reason);
  }

  /** While the swarm has no leader, Docker reports every swarm network as missing. */
  private boolean isFalseMissingNetwork(String error) {
    Matcher missing = MISSING_NETWORK.matcher(error);
    return missing.find()
        && cluster.get().ifKnown().filter(status -> lacks(status, missing.group(1))).isEmpty();
  }

  private static boolean lacks(SwarmStatus status, String network) {
    return status.networks().keySet().stream().noneMatch(name -> name.value().equals(network));
  }

  /**
   * Returns the last paragraph of stderr. Earlier paragraphs are warnings about options that swarm
   * ignores.
   */
  static String extractError(String stderr) {
    String[] parts = stderr.strip().split("\\n\\s*\\n", -1);
    String last = parts[parts.length - 1].strip().replaceAll("\\s+", " ");
    String redacted =
        TEMPLATE_ERROR
            .matcher(INTERPOLATION_ERROR.matcher(last).replaceFirst("$1"))
            .replaceFirst(TEMPLATE_MESSAGE);
    return redacted.length() <= MAX_ERROR_LENGTH
        ? redacted
        : redacted.substring(0, MAX_ERROR_LENGTH - 1) + "…";
  }
}
