package org.personalcontainers.agent.docker.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.StackName;

/** Uses the exact error output of the docker CLI. */
class DockerStackDeployCommandTest {
  private static final StackName BLOG = new StackName("blog");
  private static final RenderedStack STACK =
      new RenderedStack(
          "services:\n  web:\n    image: hunter2\n", new TreeMap<>(), new TreeMap<>());

  private static final SwarmStatus WITHOUT_NETWORKS =
      new SwarmStatus(
          new SwarmId("swarm"), 1, Duration.ofSeconds(5), 1, new TreeMap<>(), new TreeMap<>());

  private final List<List<String>> commands = new ArrayList<>();
  private final List<String> inputs = new ArrayList<>();
  private Fact<SwarmStatus> cluster = Fact.known(WITHOUT_NETWORKS);

  private DaemonResult deploy(CommandRunner.Result result) {
    DockerStackDeployCommand runner =
        new DockerStackDeployCommand(
            (timeout, argv, input) -> {
              commands.add(argv);
              inputs.add(input);
              return result;
            },
            Path.of("/nonexistent"),
            () -> cluster);
    return runner.deploy(BLOG, STACK);
  }

  private DaemonResult deploy(String stderr) {
    return deploy(new CommandRunner.Exited(1, "Creating network blog_default\n", stderr));
  }

  @Test
  void passesComposeFileOnlyOnStdin() {
    String warning = "Ignoring unsupported options: restart\n\n";
    assertEquals(
        new DaemonResult.Done(), deploy(new CommandRunner.Exited(0, "Creating ...", warning)));
    assertEquals(
        List.of(
            STACK.compose()
                + "    sysctls:\n      net.ipv4.tcp_keepalive_time: \"60\"\n    cap_drop:\n      - NET_RAW\n    deploy: {}\n"),
        inputs);
    assertFalse(commands.toString().contains("hunter2"), commands.toString());
    assertEquals("blog", commands.getFirst().getLast());
  }

  @Test
  void retriesWithoutDetachOptionForDocker25() {
    deploy("unknown flag: --detach\nSee 'docker stack deploy --help'.\n");
    assertEquals(
        List.of(true, false),
        commands.stream().map(argv -> argv.contains("--detach=true")).toList());
  }

  @Test
  void runsWithEmptyEnvironment() {
    deploy("");
    assertEquals(List.of("env", "-i"), commands.getFirst().subList(0, 2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "services.web Additional property secretkey is not allowed",
        "services.web.environment must be a mapping",
        "yaml: line 3: found unexpected end of stream",
        "open /nonexistent/x: no such file or directory",
        "invalid image reference for service web: invalid reference format",
        "config not found: settings",
        "secret not found: password",
        "network \"proxy\" is declared as external, but could not be found. You need to create a"
            + " swarm-scoped network before the stack is deployed",
        "network \"lan\" is declared as external, but it is not in the right scope: \"local\""
            + " instead of \"swarm\"",
        "failed to create service blog_web: Error response from daemon: rpc error: code ="
            + " InvalidArgument desc = port '80' is already in use by service 'x' as an ingress"
            + " port",
        "failed to create service blog_web: Error response from daemon: rpc error: code ="
            + " AlreadyExists desc = name conflicts with an existing object",
      })
  void reportsPermanentErrorAsRejection(String stderr) {
    assertEquals(
        new DaemonResult.Rejected(stderr),
        deploy("Ignoring unsupported options: restart\n\n" + stderr + "\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Cannot connect to the Docker daemon at unix:///run/docker.sock. Is the docker daemon"
            + " running?",
        "failed to create service blog_web: Error response from daemon: network blog_default not"
            + " found",
        "this node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to"
            + " connect this node to swarm and try again",
        "Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a"
            + " leader. It's possible that too few managers are online.",
        "failed to update service blog_web: Error response from daemon: rpc error: code = Unknown"
            + " desc = update out of sequence",
        "failed to create service blog_web: Error response from daemon: rpc error: code ="
            + " DeadlineExceeded desc = context deadline exceeded",
        "failed to update service blog_web: Error response from daemon: rpc error: code = NotFound"
            + " desc = service 1 not found",
        "failed to connect to the docker API at unix:///run/docker.sock; check if the path is"
            + " correct and if the daemon is running: dial unix /run/docker.sock: connect: no such"
            + " file or directory",
        "error during connect: Get \"http://%2Frun%2Fdocker.sock/v1.45/info\": EOF",
      })
  void reportsTransientErrorAsUnknownOutcome(String stderr) {
    assertInstanceOf(DaemonResult.Indeterminate.class, deploy(stderr));
  }

  /** Docker reports every swarm network as missing while the swarm has no leader. */
  @Test
  void missingNetworkIsTransientUnlessConfirmed() {
    String stderr = "network \"proxy\" is declared as external, but could not be found. You ...";
    cluster = Fact.unknown("The swarm does not have a leader.");
    assertInstanceOf(DaemonResult.Indeterminate.class, deploy(stderr));
    NetworkName proxy = new NetworkName("proxy");
    cluster =
        Fact.known(
            WITHOUT_NETWORKS.withNetwork(
                new SwarmNetwork.Overlay(proxy, Optional.empty(), true, false)));
    assertInstanceOf(DaemonResult.Indeterminate.class, deploy(stderr));
  }

  @Test
  void timeoutIsUnknownOutcome() {
    DaemonResult.Indeterminate result =
        assertInstanceOf(
            DaemonResult.Indeterminate.class, deploy(new CommandRunner.Aborted("\"env -i ...\"")));
    assertFalse(result.reason().contains("env -i"), result.reason());
  }

  @Test
  void omitsWarningsFromError() {
    String stderr =
        """
        Ignoring unsupported options: build

        Ignoring deprecated options:

        container_name: Setting the container name is not supported.

        decoding failed due to the following error(s):

        error decoding 'Volumes[0]': invalid spec: a:/x:y:z:w: too many colons
        """;
    assertEquals(
        "error decoding 'Volumes[0]': invalid spec: a:/x:y:z:w: too many colons",
        DockerStackDeployCommand.extractError(stderr));
  }

  @Test
  void omitsSettingValueFromError() {
    assertEquals(
        "invalid interpolation format for services.web.environment.PASSWORD",
        DockerStackDeployCommand.extractError(
            "invalid interpolation format for services.web.environment.PASSWORD: \"hunter2${\"; you"
                + " may need to escape any $ with another $"));
  }

  @Test
  void truncatesLongError() {
    String error = DockerStackDeployCommand.extractError("x ".repeat(1000));
    assertEquals(300, error.length());
    assertTrue(error.endsWith("…"), error);
  }

  @Test
  void omitsEnvironmentValueFromTemplateError() {
    String error =
        DockerStackDeployCommand.extractError(
            "failed to create service shop_web: Error response from daemon: rpc error: code ="
                + " InvalidArgument desc = expanding env failed: expanding env \"TOKEN=hunter2{{x9\":"
                + " template: expansion:1: function \"x9\" not defined");

    assertTrue(error.contains("TOKEN"), error);
    assertFalse(error.contains("hunter2") || error.contains("x9"), error);
  }
}
