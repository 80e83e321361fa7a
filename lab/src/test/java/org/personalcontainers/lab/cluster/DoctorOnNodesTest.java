package org.personalcontainers.lab.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs the doctor on a healthy cluster and with faults. Each test repairs its fault. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DoctorOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String MANAGER = "personal-containers-manager";
  private static final String SECRET = "planted-4711-value";
  private static final String BLOCK_PORT =
      "nft 'add table inet doctor; add chain inet doctor input { type filter hook input priority -10; };"
          + " add rule inet doctor input iifname eth0 tcp dport 2377 tcp flags syn drop'";

  private RealNode pi1;
  private RealNode pi2;
  private RealNode pi3;

  @BeforeAll
  void bootstrapWithIngress(RealLab lab) {
    pi1 = lab.node("pi1");
    pi2 = lab.node("pi2");
    pi3 = lab.node("pi3");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    if (!pi1.output("pcctl", "stack", "ls").contains("core")) {
      LabIngress ingress = new LabIngress(lab);
      ingress.load(_ -> {});
      ingress.deploy(pi1);
      lab.nodes().forEach(ingress::awaitServing);
    }
    awaitHealthy();
  }

  private void awaitHealthy() {
    Await.until(
        TIMEOUT,
        Duration.ofSeconds(2),
        "a healthy cluster",
        () -> pi1.run("pcctl", "cluster", "status").ok());
  }

  private static CommandResult doctor(RealNode node, String options) {
    CommandResult result = node.runWithin(TIMEOUT, "sh", "-c", "pcctl cluster doctor " + options);
    System.out.println(result.text());
    return result;
  }

  private static void assertLine(String pattern, CommandResult result) {
    assertTrue(
        Pattern.compile("(?m)^" + pattern).matcher(result.out()).find(), pattern + " in " + result);
  }

  @Test
  @Order(1)
  void passesOnHealthyClusterAndLeavesNoFile() {
    CommandResult result = doctor(pi2, "");

    assertTrue(result.ok(), result.toString());
    for (String check :
        List.of(
            "agent",
            "ports-in-use",
            "docker-config",
            "gluster-version",
            "restic-version",
            "ports",
            "overlay",
            "service-dns",
            "volume",
            "ingress")) {
      assertLine("ok +" + check + " +all ", result);
    }

    assertLine("warning: domain: \\w+.lab.test does not resolve", result);
    assertFalse(pi1.output("ls", "-A", "/opt/docker").contains("doctor"));
  }

  @Test
  @Order(2)
  void bundleContainsLogsButNoSecrets() throws IOException {
    pi1.shell("printf " + SECRET + " | pcctl secret set doctor");
    String token = pi1.output("docker", "swarm", "join-token", "-q", "manager");
    String key = pi1.shell("awk '$1 == \"key:\" { print $2 }' /etc/personal-containers/join.yml");
    pi3.output("logger", "--tag", "dockerd", String.join(" ", "leaked", SECRET, token, key));
    pi3.output("journalctl", "--sync");

    CommandResult result = doctor(pi1, "--bundle /root/support.zip");
    pi1.output("pcctl", "secret", "rm", "doctor", "--yes");

    assertEquals("600", pi1.output("stat", "-c", "%a", "/root/support.zip"), result.toString());
    Map<String, String> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(pi1.hostPath("/root/support.zip").toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        files.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
      }
    }
    assertTrue(files.getOrDefault("nodes/pi3/docker.log", "").contains("leaked [redacted]"));
    assertTrue(files.getOrDefault("nodes/pi2/versions.txt", "").contains("glusterfs-server"));
    assertTrue(files.getOrDefault("cluster/status.json", "").contains("findings"));
    for (String secret : List.of(SECRET, token, key, "PRIVATE KEY")) {
      files.forEach((name, text) -> assertFalse(text.contains(secret), name));
    }
  }

  @Test
  @Order(3)
  void namesBlockedPort() {
    pi3.shell(BLOCK_PORT);
    try {
      CommandResult result = doctor(pi1, "");
      assertEquals(1, result.exitCode(), result.toString());
      assertLine("failed: ports on pi1.*2377.*pi3", result);
    } finally {
      pi3.shell("nft delete table inet doctor");
    }
  }

  @Test
  @Order(4)
  void worksWithoutQuorumAndWithoutManager() {
    List<RealNode> stopped = List.of(pi2, pi3);
    // The leader would start a manager that is only stopped.
    stopped.forEach(node -> node.output("systemctl", "mask", "--runtime", "--now", MANAGER));
    try {
      Await.until(
          TIMEOUT,
          "the loss of quorum",
          () -> pi1.run("pcctl", "cluster", "status").out().contains("QUORUM_LOST"));
      CommandResult cluster = doctor(pi1, "");
      assertEquals(1, cluster.exitCode(), cluster.toString());
      assertLine("ok +volume +all ", cluster);
      assertLine(".*QUORUM_LOST", cluster);

      CommandResult local = doctor(pi2, "");
      assertEquals(1, local.exitCode(), local.toString());
      assertLine("ok +volume +pi2 ", local);
      assertLine("failed: manager: Only this node was checked", local);
    } finally {
      stopped.forEach(node -> node.output("systemctl", "unmask", "--runtime", MANAGER));
      stopped.forEach(node -> node.output("systemctl", "start", MANAGER));
    }
    awaitHealthy();
  }
}
