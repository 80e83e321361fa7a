package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs commands from a laptop, through a follower, in a container on a worker. */
@RealNodes(value = 4, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExecOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Path TERMINAL_SCRIPT =
      Path.of("src/test/resources/org/personalcontainers/lab/cluster/exec-terminal.sh");

  private RealNode pi1;
  private RealNode worker;
  private RealNode laptop;

  @BeforeAll
  void deploy(RealLab lab) throws IOException {
    pi1 = lab.node("pi1");
    laptop = lab.node("laptop");
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, "home", "pi1", "pi2", "pi3", "pi4");
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    pi1.outputWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    List<RealNode> others = List.of(lab.node("pi2"), lab.node("pi3"), lab.node("pi4"));
    worker = others.stream().filter(node -> !isManager(node)).findFirst().orElseThrow();
    worker.load(ImageStore.of(LabHome.fromEnvironment(), System.out::println).archive("httpd"));
    Files.writeString(
        pi1.hostPath("/srv/site.yml"),
        """
        services:
          web:
            image: httpd:2.4.71
            deploy: {placement: {constraints: [node.hostname == %s]}}
        """
            .formatted(worker.name()));
    pi1.outputWithin(TIMEOUT, "pcctl", "stack", "deploy", "/srv/site.yml", "--yes");
    CommandLineOnNodesTest.install(laptop);
    String code =
        pi1.shell("pcctl user add anna --role deployer | awk '$1 == \"code\" { print $2 }'");
    pi1.shell("pcctl stack owner site anna");
    RealNode follower =
        others.stream().filter(ExecOnNodesTest::isManager).findFirst().orElseThrow();
    Await.until(
        TIMEOUT, follower + " to serve the API", () -> follower.run("pcctl", "node", "ls").ok());
    // Only the leader accepts an enrollment code. All later requests go to the follower.
    laptop.shell(
        """
        echo %s | pcctl context add home https://%s:7670 && cd ~/.config/pcctl/contexts/home &&
        echo https://%s:7670 | tee url > managers
        """
            .formatted(code, pi1.address(), follower.address()));
    Await.until(
        TIMEOUT,
        "the follower to find the task",
        () -> run(laptop, "pcctl stack exec --dry-run site web true").ok());
  }

  @Test
  void shellWorksThroughPseudoTerminal() throws IOException {
    String output =
        laptop.outputWithin(
            TIMEOUT,
            "sh",
            "-c",
            Files.readString(TERMINAL_SCRIPT),
            "script",
            "pcctl stack exec -it -u root site web sh");

    assertTrue(output.contains("round 1: exit code 7, terminal restored"), output);
    assertTrue(output.contains("round 2: exit code 143, terminal restored"), output);
  }

  @Test
  void pipesBinaryDataAndReturnsExitCode() {
    laptop.shell("head -c 8000000 /dev/urandom > /tmp/in");

    CommandResult result =
        run(
            laptop,
            "pcctl stack exec -i -e A=1 -w /tmp -u 1234 site web"
                + " sh -c 'cat; echo $A $PWD $(id -u) >&2; exit 42' < /tmp/in > /tmp/out");

    assertEquals(42, result.exitCode(), result.toString());
    assertEquals("1 /tmp 1234", result.err().strip());
    laptop.shell("cmp /tmp/in /tmp/out");
  }

  @Test
  void rejectsViewer() {
    pi1.shell("pcctl user add vera --role viewer");

    CommandResult result = run(laptop, tokenExports("vera") + "pcctl stack exec site web true");

    assertEquals(1, result.exitCode(), result.toString());
    assertTrue(result.err().contains("requires the deployer role"), result.toString());
  }

  @Test
  void removingTheUserEndsTheCommand() {
    pi1.shell("pcctl user add ci --role admin");
    laptop.shell(
        tokenExports("ci")
            + "pcctl stack exec site web sleep 4711 > /tmp/ci.log 2>&1 < /dev/null &");
    Await.until(TIMEOUT, "the command to start", this::isSleeping);

    pi1.shell("pcctl user rm ci --yes");

    Await.until(TIMEOUT, "the command to end", () -> !isSleeping());
    Await.until(
        TIMEOUT,
        "pcctl to report the removal",
        () -> laptop.shell("cat /tmp/ci.log").contains("the token is invalid"));
  }

  private static boolean isManager(RealNode node) {
    return node.output("docker", "info", "-f", "{{.Swarm.ControlAvailable}}").equals("true");
  }

  private boolean isSleeping() {
    return worker.shell("docker top $(docker ps -q -f name=site_web)").contains("sleep 4711");
  }

  private String tokenExports(String user) {
    return pi1.output("pcctl", "token", "create", "--user", user)
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("export "))
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static CommandResult run(RealNode node, String script) {
    return node.runWithin(TIMEOUT, "sh", "-c", script);
  }
}
