package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests that {@code pcctl app update} changes only the named settings of a real service. */
@RealNodes(1)
class AppUpdateOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String SECRET = "swordfish-never-shown";

  @Test
  void updateKeepsEnvironmentPortAndSecrets(RealLab lab) {
    RealNode node = lab.node("pi1");
    LabIngress ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    node.shell("echo DATABASE=" + SECRET + " > /tmp/app.env");
    ingress.deploy(node, "-e", "GREETING=hello", "--env-file", "/tmp/app.env");
    node.shell("rm /tmp/app.env");

    CommandResult repeated =
        pcctl(
            node,
            "app deploy %s --domain %s --replicas 2"
                .formatted(LabIngress.PODINFO, LabIngress.DOMAIN));
    assertEquals(2, repeated.exitCode(), repeated.toString());
    assertTrue(repeated.out().contains("- environment.GREETING: hello"), repeated.toString());
    assertTrue(repeated.out().contains("- environment.DATABASE: ***"), repeated.toString());
    assertTrue(repeated.err().contains("pcctl app update podinfo"), repeated.toString());

    CommandResult update = pcctl(node, "app update podinfo --replicas 2 -e LEVEL=debug");
    assertTrue(update.ok(), update.toString());
    assertTrue(update.out().contains("~ deploy.replicas: 1 -> 2"), update.toString());
    assertEquals("2", inspect(node, "Mode.Replicated.Replicas"));
    assertEquals(
        "[DATABASE=" + SECRET + " GREETING=hello LEVEL=debug]",
        inspect(node, "TaskTemplate.ContainerSpec.Env"));
    ingress.awaitServing(node);

    // No container starts, because lab nodes may lack the cgroup controllers for limits.
    CommandResult removal =
        pcctl(node, "app update podinfo --replicas 0 --memory 64M --cpus 0.5 --env-rm GREETING -y");
    assertTrue(removal.ok(), removal.toString());
    assertEquals(
        "[DATABASE=" + SECRET + " LEVEL=debug]", inspect(node, "TaskTemplate.ContainerSpec.Env"));
    assertEquals("67108864", inspect(node, "TaskTemplate.Resources.Limits.MemoryBytes"));
    assertEquals("500000000", inspect(node, "TaskTemplate.Resources.Limits.NanoCPUs"));
  }

  private static CommandResult pcctl(RealNode node, String arguments) {
    CommandResult result = node.runWithin(TIMEOUT, ("pcctl " + arguments).split(" "));
    assertFalse((result.out() + result.err()).contains(SECRET), result.toString());
    return result;
  }

  private static String inspect(RealNode node, String field) {
    return node.output(
            "docker",
            "service",
            "inspect",
            "podinfo_app",
            "--format",
            "{{json .Spec." + field + "}}")
        .replace("\"", "")
        .replace(',', ' ');
  }
}
