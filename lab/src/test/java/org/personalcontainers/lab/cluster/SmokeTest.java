package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/**
 * Runs the transcript in the README on one shared lab, then cuts the power and adds a fourth node.
 * Each test builds on the previous one. The smoke suite omits the power cuts, because CI cuts the
 * power in the demo.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SmokeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String JOIN_FILE = "/etc/personal-containers/join.yml";
  private static final String DATA_FILE = "/opt/docker/services/smoke-test";

  private static final String PROMPT = "root@pi1:~# ";
  private static final String DOMAIN = "hello.example.org";

  private List<String> readmeCommands;
  private RealLab lab;
  private RealNode pi1;

  @BeforeAll
  void useLab(RealLab sharedLab) throws IOException {
    readmeCommands =
        Files.readAllLines(Path.of("../README.md")).stream()
            .filter(line -> line.startsWith(PROMPT))
            .map(line -> line.substring(PROMPT.length()))
            .toList();
    lab = sharedLab;
    pi1 = lab.node("pi1");
    new LabBootstrapper(lab).writeJoinFiles();
  }

  @Test
  @Order(1)
  void joinFileSurvivesAnImmediatePowerCut() {
    powerCycle(List.of(pi1.name()));
    assertEquals(lab.node("pi2").output("cat", JOIN_FILE), pi1.output("cat", JOIN_FILE));
  }

  @Test
  @Tag("smoke")
  @Order(2)
  void bootstrapCreatesTheSwarmAndTheVolume() {
    new LabBootstrapper(lab).awaitJoinRequests();
    run("echo y | script -qec '" + readmeCommands.getFirst() + "' /dev/null");
    ClusterHealthCheck.await(lab, TIMEOUT);
    String nodes = RetryingCli.run(pi1, "pcctl", "node", "ls").out();
    assertTrue(nodes.contains("  " + System.getProperty("lab.docker", "26") + "."), nodes);
  }

  @Test
  @Tag("smoke")
  @Order(3)
  void everyNodeServesAnAppWithAnAcmeCertificate() {
    PebbleServer pebble = PebbleServer.start(lab, pi1, lab.node("pi2"));
    pi1.shell(
        "{ pcctl cluster show --output yaml | sed '/^ingress:/,$d'; cat; } > /root/cluster.yml"
            + " <<'END'\n"
            + pebble.ingressSection()
            + "END");
    run("pcctl cluster apply --file /root/cluster.yml --yes");
    loadImages();
    assertTrue(readmeCommands.contains("curl https://" + DOMAIN + "/"), readmeCommands::toString);
    for (String command : readmeCommands.subList(1, readmeCommands.size())) {
      if (command.startsWith("curl ")) {
        lab.nodes().forEach(this::awaitHttps);
      } else if (command.equals("pcctl cluster status")) {
        Await.until(TIMEOUT, "a healthy cluster", () -> pi1.run("sh", "-c", command).ok());
        run(command);
      } else {
        run(command);
      }
    }
  }

  @Test
  @Tag("smoke")
  @Order(4)
  void webUiShowsTheCluster() throws Exception {
    new BrowserTests(lab, "httpd:2.4", DOMAIN).run("tests/smoke.spec.ts");
  }

  @Test
  @Order(5)
  void clusterRecoversFromAPowerCutOfAllNodes() {
    pi1.shell("echo acknowledged | dd of=" + DATA_FILE + " conv=fsync && sync /root/root.pem");
    powerCycle(lab.nodes().stream().map(RealNode::name).toList());
    ClusterHealthCheck.await(lab, TIMEOUT);
    for (RealNode node : lab.nodes()) {
      assertEquals("acknowledged", node.output("cat", DATA_FILE));
      awaitHttps(node);
    }
  }

  @Test
  @Tag("smoke")
  @Order(6)
  void fourthNodeJoinsAutomatically() {
    pi1.shell("echo shared > " + DATA_FILE);
    lab.up(4, List.of());
    new LabBootstrapper(lab).writeJoinFiles();
    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals("shared", lab.node("pi4").output("cat", DATA_FILE));
  }

  private void powerCycle(List<NodeName> names) {
    lab.kill(names);
    lab.boot(names, BrickDiskState.ATTACHED);
  }

  private void loadImages() {
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    for (RealNode node : lab.nodes()) {
      node.load(store.archive("traefik"));
      node.load(store.archive("httpd"));
      node.shell("docker tag " + store.name("httpd") + " httpd:2.4");
    }
  }

  /** Prints the command and its output, from which the README's transcript is copied. */
  private void run(String command) {
    CommandResult result = pi1.runWithin(TIMEOUT, "sh", "-c", command + " 2>&1");
    System.out.println(PROMPT + command + "\n" + result.out());
    assertTrue(result.ok(), result.toString());
  }

  /** Trusts only pebble's root certificate, so Traefik's self-signed one does not pass. */
  private void awaitHttps(RealNode node) {
    String curl =
        "curl -sf -m 3 --cacert /root/root.pem --resolve %1$s:443:%2$s https://%1$s/"
            .formatted(DOMAIN, node.address());
    Await.until(
        TIMEOUT,
        node + " to serve the app with a trusted certificate",
        () -> pi1.run("sh", "-c", curl).out().contains("It works"));
  }
}
