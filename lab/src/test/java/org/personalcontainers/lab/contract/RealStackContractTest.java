package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.agent.docker.DockerEngine;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Runs the stack contract against the real Docker, and checks the errors of services that cannot
 * run.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealStackContractTest extends StackContract {
  private static final SwarmNetwork.Overlay PROXY =
      new SwarmNetwork.Overlay(new NetworkName("proxy_traefik"), Optional.empty(), true, false);

  private static final String IMPORT_IMAGE =
      "tar -C / -c usr/bin/busybox | docker import - lab/busybox:1 > /dev/null";
  private static final String SEED =
      "  seed: {image: 'lab/busybox:1', command: [/usr/bin/busybox, 'true'],"
          + " deploy: {mode: replicated-job}}\n";

  private RealLab lab;
  @AutoClose private RealContractNodes nodes;

  @BeforeAll
  void setUp(RealLab realLab) {
    lab = realLab;
    nodes = new RealContractNodes(realLab, new OnlyDocker());
  }

  private static final class OnlyDocker implements RealContractNodes.Ports {
    @Override
    public DockerDaemon docker(Path root, CommandRunner runner) {
      return new DockerEngine(root, root.resolve("run/docker.sock"), runner);
    }
  }

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  /**
   * Returns the status that had the error, because the next attempt may already have cleared it.
   */
  private ServiceStatus awaitTaskError(NodePorts node, ServiceName name, String fragment) {
    List<ServiceStatus> matches = new ArrayList<>();
    eventually(() -> {
      Optional.of(service(node, name))
          .filter(status ->
              status.error().filter(error -> error.message().contains(fragment)).isPresent())
          .ifPresent(matches::add);
      return !matches.isEmpty();
    });
    System.out.println("task error: " + matches.getFirst().error().orElseThrow());
    return matches.getFirst();
  }

  private long count(NodePorts node, String kind) {
    return lab.node(node.name())
        .output("docker", kind, "ls", "-q", "--filter", "label=com.docker.stack.namespace=blog")
        .lines()
        .filter(line -> !line.isBlank())
        .count();
  }

  private String rejection(NodePorts node, RenderedStack stack) {
    DaemonResult result = awaitDefiniteResult(() -> node.docker().deploy(BLOG, stack));
    return assertInstanceOf(DaemonResult.Rejected.class, result, result::toString).reason();
  }

  @Test
  void reportsMissingImageWithNode() {
    NodePorts node = manager();
    deployAndAwait(node, WEB_ONLY);
    ServiceStatus web = awaitTaskError(node, WEB, "cannot pull image example.org/nothing:1");
    assertEquals(0, web.running());
    String error = web.error().orElseThrow().message();
    assertTrue(error.contains("example.org/nothing:1 (on " + node.name() + "): "), error);
  }

  @Test
  void reportsUnsatisfiableConstraint() {
    NodePorts node = manager();
    deployAndAwait(
        node,
        WEB_ONLY
            + "    deploy:\n      placement:\n        constraints: [node.labels.media == true]\n");
    awaitTaskError(node, WEB, "no suitable node");
  }

  @Test
  void prunesUnusedConfigsAndSecrets() {
    NodePorts node = manager();
    for (String settings : new String[] {"a", "b", "c", "d"}) {
      deployAndAwait(node, webAndDb(settings));
    }
    assertEquals(2, count(node, "config"));
    assertEquals(1, count(node, "secret"));
    assertDone(() -> node.docker().remove(BLOG));
    assertEquals(0, count(node, "config"));
    assertEquals(0, count(node, "secret"));
    Await.until(
        Duration.ofSeconds(30),
        "the stack's network to be removed",
        () -> count(node, "network") == 0);
  }

  private String seed(NodePorts node, String subcommand, String format) {
    return lab.node(node.name())
        .output("docker", "service", subcommand, "blog_seed", "--format", format);
  }

  /** The job may have seeded a database that has been written to since. */
  @Test
  void doesNotRerunCompletedJobWhenAnotherServiceChanges() {
    NodePorts node = manager();
    nodes.shell(node, IMPORT_IMAGE);
    deployAndAwait(node, WEB_ONLY + SEED);
    eventually(() -> seed(node, "ps", "{{.CurrentState}}").startsWith("Complete"));
    deployAndAwait(node, WEB_ONLY.replace("nothing:1", "nothing:3") + SEED);
    assertEquals("0", seed(node, "inspect", "{{.JobStatus.JobIteration.Index}}"));
  }

  @Test
  void refusesUnknownKeyWithoutAskingDocker() {
    String error = rejection(manager(), withSetting("picture: x"));

    assertTrue(error.startsWith("this agent cannot parse"), error);
  }

  @Test
  void returnsDockerErrorForInvalidSetting() {
    String error = rejection(manager(), withSetting("hostname: '{{.Picture}}'"));

    assertTrue(error.contains("can't evaluate field Picture"), error);
  }

  /** Adds a setting to a rendered stack, so that the manager's checks do not see it. */
  private RenderedStack withSetting(String line) {
    RenderedStack valid = render(WEB_ONLY).stack();
    return new RenderedStack(
        valid.compose().replace("    image:", "    " + line + "\n    image:"),
        valid.configs(),
        valid.secrets());
  }

  /** The Portainer images are unavailable in the lab, so Portainer itself is not tested. */
  @Test
  void acceptsCoreStackWithPortainer() throws IOException {
    NodePorts node = manager();
    assertDone(() -> node.docker().create(PROXY));
    VariableValues values =
        VariableValues.plain(Map.of("DOMAIN", "lab.test", "PORTAINER_PASSWORD", "planted"));
    // The manager removes this option if a kernel lacks IPsec, as that of the lab can.
    String text =
        Files.readString(Path.of("../stacks/core/stack.yml"))
            .replaceFirst(", driver_opts: \\{encrypted: \".*\"}", "");
    deployAndAwait(node, render(text, values));
    awaitTaskError(node, new ServiceName("portainer-agent"), "cannot pull image portainer/agent:");
    assertEquals(1, count(node, "secret"));
  }

  /** The whoami image is unavailable in the lab, so its responses are not tested. */
  @Test
  void acceptsWhoamiStack() throws IOException {
    NodePorts node = manager();
    // In a cluster, the manager replaces this name with that of a network from its pool.
    var isolated =
        new SwarmNetwork.Overlay(new NetworkName("proxy_isolated"), Optional.empty(), true, false);
    assertDone(() -> node.docker().create(isolated));
    VariableValues values = VariableValues.plain(Map.of("WHOAMI_DOMAIN", "whoami.lab.test"));
    deployAndAwait(node, render(Files.readString(Path.of("../stacks/whoami/stack.yml")), values));
    awaitTaskError(node, new ServiceName("whoami"), "cannot pull image traefik/whoami:");
  }
}
