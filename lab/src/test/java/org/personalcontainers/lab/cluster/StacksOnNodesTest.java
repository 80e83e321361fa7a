package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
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
import org.personalcontainers.lab.real.RetryingCli;

/**
 * Tests the lifecycle of a stack on three nodes. Uses the nodes' own busybox as the image, so that
 * no registry is needed, and host ports, because the host's kernel may not support Docker's routing
 * mesh.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StacksOnNodesTest {
  /**
   * Kills pcctl explicitly, because it would notice the closed pipe only at the next line. Exits
   * with pcctl's exit code.
   */
  private static final String FOLLOW_LOGS =
      """
      (timeout 90 pcctl stack logs talk web -f & echo $! > /run/follows
       wait $!; echo $? > /run/end) |
        (grep -m3 'running'; kill $(cat /run/follows)) | sort
      exit $(cat /run/end)
      """;

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String SECRET = "hunter2-never-shown";
  private static final String STORED_SECRET = "correct-horse-battery";
  private static final String ROTATED = "staple-never-shown-either";
  static final String IMPORT_IMAGE =
      "tar -C / -c usr/bin/busybox | docker import - lab/busybox:1 > /dev/null";

  private static final String HTTPD_COMMAND = "/usr/bin/busybox, httpd, -f, -p, '8080', -h, /";
  private static final String CRASH_COMMAND = "/usr/bin/busybox, sh, -c, echo no database; exit 3";

  private RealLab cluster;
  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    pi1 = lab.node("pi1");
    CommandResult result = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    assertTrue(result.ok(), result.text());
    lab.nodes().forEach(node -> node.shell(IMPORT_IMAGE));
  }

  private CommandResult deploy(RealNode node, String file, String... options) {
    String write = "cat > /tmp/shop.yml <<'END'\n" + file + "END\n";
    String line = "pcctl stack deploy /tmp/shop.yml " + String.join(" ", options);
    return RetryingCli.run(node, "sh", "-c", write + line);
  }

  private CommandResult deploy(String command, String configValue) {
    String shop =
        """
        services:
          web:
            image: lab/busybox:1
            command: [%s]
            ports: [{target: 8080, published: 8080, mode: host}]
            configs: [{source: word, target: /word}]
            secrets: [token, kept]
            networks: [proxy_traefik]
            stop_grace_period: 1s
            deploy:
              mode: global
              update_config: {parallelism: 3, monitor: 2s}
              rollback_config: {parallelism: 3, monitor: 1s}
        networks: {proxy_traefik: {external: true}}
        configs: {word: {content: "${WORD}"}}
        secrets: {token: {environment: API_TOKEN}, kept: {external: true}}
        """
            .formatted(command);
    return deploy(pi1, shop, "--set", "WORD=" + configValue, "--set", "API_TOKEN=" + SECRET);
  }

  private static String fetch(RealNode node, String path) {
    return node.run("curl", "-s", "-m", "3", "http://" + node.address() + ":8080" + path).out();
  }

  private void awaitAllServe(String configValue) {
    awaitAllServe("/word", configValue);
  }

  private void awaitAllServe(String path, String content) {
    for (RealNode node : cluster.nodes()) {
      Await.until(
          TIMEOUT,
          node + " to serve " + content + " at " + path,
          () -> fetch(node, path).equals(content));
    }
  }

  private String tasks() {
    return pi1.output("docker", "service", "ps", "shop_web", "-q", "--no-trunc");
  }

  @Test
  @Order(1)
  void deploysStackWithConfigsAndSecrets() {
    CommandResult set = secret("set", STORED_SECRET);
    assertTrue(set.ok(), set.toString());
    CommandResult result = deploy(HTTPD_COMMAND, "one");
    assertTrue(result.ok(), result.toString());
    assertTrue(
        result.out().endsWith("web  Running  3/3\nPublished ports: 8080/tcp\n"), result.toString());
    awaitAllServe("one");
    awaitAllServe("/run/secrets/token", SECRET);
    awaitAllServe("/run/secrets/kept", STORED_SECRET);
    String logs = "docker inspect -f '{{.HostConfig.LogConfig}}' $(docker ps -q)";
    assertTrue(
        pi1.output("sh", "-c", logs).contains("max-size:10m"), "logs must be limited in size");
  }

  private CommandResult secret(String subcommand, String value) {
    return SecretLeakScanner.storeSecret(pi1, subcommand, value);
  }

  @Test
  @Order(2)
  void redeployingUnchangedStackRestartsNothing() {
    String before = tasks();
    CommandResult result = deploy(HTTPD_COMMAND, "one");
    assertTrue(result.ok(), result.toString());
    assertTrue(result.out().startsWith("No changes"), result.toString());
    assertEquals(before, tasks());
  }

  @Test
  @Order(3)
  void changedConfigUpdatesServiceAndPrunesOldConfigs() {
    CommandResult result = deploy(HTTPD_COMMAND, "two");
    assertTrue(result.ok(), result.toString());
    awaitAllServe("two");
    CommandResult third = deploy(HTTPD_COMMAND, "three");
    assertTrue(third.ok(), third.toString());
    awaitAllServe("three");
    Await.until(
        TIMEOUT,
        "only the current and the previous config to remain",
        () -> pi1.output("docker", "config", "ls", "-q").lines().count() == 2);
  }

  @Test
  @Order(4)
  void rotatedSecretUpdatesService() {
    CommandResult rotated = secret("rotate", ROTATED);
    assertTrue(rotated.ok(), rotated.toString());
    assertTrue(rotated.out().contains("updating shop_web"), rotated.toString());
    awaitAllServe("/run/secrets/kept", ROTATED);
    CommandResult same = deploy(HTTPD_COMMAND, "three");
    assertTrue(same.out().startsWith("No changes"), same.toString());
    CommandResult used =
        RetryingCli.run(cluster.node("pi2"), "pcctl", "secret", "rm", "kept", "--yes");
    assertTrue(used.err().contains("is in use by these stacks: shop"), used.toString());
  }

  @Test
  @Order(4)
  void everyManagerListsTheStack() {
    awaitListedOnAllNodes("shop  Running  1/1");
  }

  /** Followers receive the status slightly later. */
  private void awaitListedOnAllNodes(String line) {
    for (RealNode node : cluster.nodes()) {
      Await.until(
          TIMEOUT,
          node + " to list " + line,
          () -> node.run("pcctl", "stack", "ls").out().contains(line));
    }
  }

  @Test
  @Order(5)
  void rollsBackFailedUpdateAndReportsWhy() {
    CommandResult result = deploy(CRASH_COMMAND, "three");
    assertEquals(1, result.exitCode(), result.toString());
    assertTrue(result.err().contains("the update failed and was rolled back"), result.toString());
    assertTrue(result.err().contains("exited with code 3"), result.toString());
    assertTrue(result.err().contains("    | no database"), result.toString());
    awaitAllServe("three");
    assertTrue(result.err().contains(" is running again"), result.toString());
    awaitListedOnAllNodes("shop  Rolled back  1/1");
    CommandResult rollback = RetryingCli.run(pi1, "pcctl", "stack", "rollback", "shop");
    assertTrue(rollback.ok(), rollback.toString());
    awaitAllServe("three");
  }

  @Test
  @Order(6)
  void recreatesManuallyRemovedService() {
    String before = pi1.output("docker", "service", "ls", "-q");
    pi1.output("docker", "service", "rm", "shop_web");
    Await.until(
        TIMEOUT,
        "the service to be recreated",
        () -> !before.contains(pi1.output("docker", "service", "ls", "-q")));
    awaitAllServe("three");
    awaitListedOnAllNodes("shop  Running  1/1");
  }

  @Test
  @Order(9)
  void stopsAndStartsStack() {
    CommandResult stopped = RetryingCli.run(pi1, "pcctl", "stack", "stop", "shop");
    assertTrue(stopped.ok(), stopped.toString());
    assertEquals("", pi1.output("docker", "service", "ls", "-q"));
    awaitListedOnAllNodes("shop  Stopped  0/1");
    CommandResult started = RetryingCli.run(cluster.node("pi2"), "pcctl", "stack", "start", "shop");
    assertTrue(started.ok(), started.toString());
    awaitAllServe("three");
    awaitAllServe("/run/secrets/token", SECRET);
  }

  @Test
  @Order(10)
  void leaksNoSecrets() throws IOException {
    new SecretLeakScanner(List.of(SECRET, STORED_SECRET, ROTATED)).assertNoLeaks(cluster.nodes());
  }

  /** The manager is also restarted, so that it has no key in memory. */
  @Test
  @Order(10)
  void managerRecoversLostEncryptionKeyFromPeer() {
    String key = "/var/lib/personal-containers/manager/vault.json";
    String before = pi1.output("sha256sum", key);
    RealNode pi3 = cluster.node("pi3");
    pi3.shell(
        "u=personal-containers-manager; systemctl stop $u; rm %s; systemctl start $u"
            .formatted(key));
    Await.until(
        TIMEOUT,
        "the encryption key to be restored",
        () -> pi3.run("sha256sum", key).text().equals(before));
    assertEquals("600 pc-manager", pi3.output("stat", "-c", "%a %U", key));
  }

  @Test
  @Order(11)
  void removalDeletesEverythingExceptVolumes() {
    CommandResult removal = RetryingCli.run(pi1, "pcctl", "stack", "rm", "shop", "--yes");
    assertTrue(removal.ok(), removal.toString());
    assertEquals("", pi1.output("docker", "service", "ls", "-q"));
    Await.until(
        TIMEOUT,
        "configs and secrets to be removed",
        () -> pi1.shell("docker config ls -q && docker secret ls -q").isEmpty());
    CommandResult secretRemoval = RetryingCli.run(pi1, "pcctl", "secret", "rm", "kept", "--yes");
    assertTrue(secretRemoval.ok(), secretRemoval.toString());
    String networks = pi1.output("docker", "network", "ls", "--format", "{{.Name}}");
    assertTrue(networks.contains("proxy_traefik") && !networks.contains("shop"), networks);
  }

  @Test
  @Order(12)
  void readsLogsFromEveryNode() {
    String file =
        """
        services:
          web:
            image: lab/busybox:1
            command: [/usr/bin/busybox, sh, -c, "echo started; sleep 3; echo running; sleep 1000"]
            stop_grace_period: 1s
            deploy: {mode: global}
          away: {image: "lab/busybox:1", deploy: {placement: {constraints: [node.labels.no==1]}}}
        """;
    deploy(pi1, file, "--name", "talk", "--no-wait");
    CommandResult followed = RetryingCli.run(cluster.node("pi2"), "sh", "-c", FOLLOW_LOGS);
    String all = "web@pi1 | running\nweb@pi2 | running\nweb@pi3 | running\n";
    assertEquals(all, followed.out(), followed.toString());
    for (RealNode node : cluster.nodes()) {
      CommandResult logs = RetryingCli.run(node, "pcctl", "stack", "logs", "talk", "--tail", "1");
      assertEquals(all, logs.out().lines().sorted().map(l -> l + "\n").reduce("", String::concat));
      assertTrue(logs.err().contains("away: no log output and no running tasks"), logs.err());
    }
    CommandResult unknown = RetryingCli.run(pi1, "pcctl", "stack", "logs", "talk", "wbe");
    assertEquals(2, unknown.exitCode(), unknown.toString());
    assertTrue(unknown.err().contains("available services: away, web"), unknown.toString());
    RetryingCli.run(pi1, "pcctl", "stack", "rm", "talk", "--yes");
  }
}
