package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/**
 * Tests private images and automatic updates on three nodes, with a real registry that requires a
 * login.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegistryOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final int PORT = 5000;
  private static final String PASSWORD = "correct-horse-battery";

  private RealLab cluster;
  private RealNode pi1;
  private ServiceContainers.Service container;
  private String registry;

  @BeforeAll
  void start(RealLab lab) {
    cluster = lab;
    pi1 = lab.node("pi1");
    container = ServiceContainers.create(lab, "registry");
    container
        .withCopyToContainer(
            Transferable.of("ci:" + BCrypt.withDefaults().hashToString(4, PASSWORD.toCharArray())),
            "/htpasswd")
        .withEnv("REGISTRY_AUTH", "htpasswd")
        .withEnv("REGISTRY_AUTH_HTPASSWD_REALM", "lab")
        .withEnv("REGISTRY_AUTH_HTPASSWD_PATH", "/htpasswd")
        .withExposedPorts(PORT)
        .waitingFor(Wait.forHttp("/v2/").forStatusCode(401))
        .start();
    registry = container.address() + ":" + PORT;
    lab.nodes().forEach(this::allowPlainHttp);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    CommandResult result = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    assertTrue(result.ok(), result.text());
    push("web:1.0.0", serving("one"), "");
  }

  private void allowPlainHttp(RealNode node) {
    node.shell(
        """
        mkdir -p /etc/docker
        echo '{"insecure-registries": ["%s"]}' > /etc/docker/daemon.json
        systemctl restart docker
        """
            .formatted(registry));
  }

  private static String serving(String word) {
    return "echo " + word + " > /word; exec /usr/bin/busybox httpd -f -p 8080 -h /";
  }

  /** Leaves neither the image nor the login on the node. */
  private void push(String image, String script, String options) {
    pi1.shell(
        """
        set -e
        export DOCKER_CONFIG=$(mktemp -d -p /run)
        cd $DOCKER_CONFIG
        echo %4$s | docker login %1$s -u ci --password-stdin
        echo '%3$s' > start
        tar -c start -C / usr/bin/busybox |
          docker import %5$s -c 'CMD ["/usr/bin/busybox", "sh", "/start"]' - %1$s/%2$s
        docker push -q %1$s/%2$s
        docker rmi %1$s/%2$s || echo "an automatic update is using the image"
        cd /; rm -r $DOCKER_CONFIG
        """
            .formatted(registry, image, script, PASSWORD, options));
  }

  private CommandResult login(String password) {
    return RetryingCli.run(
        pi1,
        "sh",
        "-c",
        "echo %s | pcctl registry login %s -u ci --password-stdin".formatted(password, registry));
  }

  private CommandResult deploy(String stack, String service, String... options) {
    String write =
        "cat > /tmp/%s.yml <<'END'\nservices:\n  web:\n%sEND\n".formatted(stack, service.indent(4));
    String line = "pcctl stack deploy /tmp/" + stack + ".yml --yes " + String.join(" ", options);
    return RetryingCli.run(pi1, "sh", "-c", write + line);
  }

  private CommandResult deployOnAllNodes(String tag, String labels, String... options) {
    return deploy(
        "shop",
        """
        image: %s/web:%s
        ports: [{target: 8080, published: 8080, mode: host}]
        stop_grace_period: 1s
        deploy:
          mode: global
          labels: {%s}
          update_config: {parallelism: 3, monitor: 5s}
          rollback_config: {parallelism: 3, monitor: 1s}
        """
            .formatted(registry, tag, labels),
        options);
  }

  private void awaitAllServe(String word) {
    for (RealNode node : cluster.nodes()) {
      String url = "http://" + node.address() + ":8080/word";
      Await.until(
          TIMEOUT,
          node + " to serve " + word,
          () -> node.run("curl", "-s", "-m", "3", url).out().strip().equals(word));
    }
  }

  private void awaitOutput(String text, String... command) {
    Await.until(TIMEOUT, text, () -> pi1.run(command).text().contains(text));
  }

  private String containers() {
    return cluster.nodes().stream()
        .map(node -> node.output("docker", "ps", "-q", "--filter", "name=shop_web"))
        .collect(Collectors.joining(","));
  }

  @Test
  @Order(1)
  void privateImageNeedsLogin() {
    CommandResult result = deployOnAllNodes("1.0.0", "");
    assertFalse(result.ok(), result.text());
    awaitOutput("authentication is required by " + registry, "pcctl", "stack", "ps", "shop");
    String rejected = login("wrong").err();
    assertTrue(rejected.contains("rejected the user name or password"), rejected);
  }

  @Test
  @Order(2)
  void existingServiceStartsOnAllNodesAfterLogin() {
    CommandResult result = login(PASSWORD);
    assertTrue(result.ok(), result.text());
    awaitAllServe("one");
  }

  @Test
  @Order(3)
  void newImageIsPinnedAndRunsOnAllNodes() {
    push("web:1.1.0", serving("two"), "");
    CommandResult result = deployOnAllNodes("1.1.0", "");
    assertTrue(result.ok(), result.text());
    awaitAllServe("two");
    String service = pi1.output("docker", "service", "inspect", "shop_web");
    assertTrue(service.contains("web:1.1.0@sha256:"), service);
  }

  @Test
  @Order(4)
  void changingLoginRestartsNothingAndLeavesNoFile() {
    String before = containers();
    String label = "org.personalcontainers.registry-login";
    String[] labels = {"docker", "service", "inspect", "-f", "{{.Spec.Labels}}", "shop_web"};
    assertTrue(RetryingCli.run(pi1, "pcctl", "registry", "logout", registry).ok());
    Await.until(TIMEOUT, "the logout", () -> !pi1.output(labels).contains(label));
    assertTrue(login(PASSWORD).ok());
    awaitOutput(label, labels);
    assertEquals(before, containers());
    for (RealNode node : cluster.nodes()) {
      assertEquals(
          "",
          node.shell(
                  "grep -rls "
                      + PASSWORD
                      + " /var/lib/personal-containers ~; ls -d"
                      + " /run/personal-containers-login-* 2> /dev/null; true")
              .strip());
    }
  }

  @Test
  @Order(5)
  void pullErrorsNameTheirCause() {
    push("web:mainframe", "exit 1", "--platform linux/s390x");
    record Broken(String stack, String image, String cause) {}
    // In parallel, so that the timeouts overlap.
    Parallel.forEach(
        List.of(
            new Broken("missing", registry + "/web:missing", "the tag or digest does not exist"),
            new Broken("mainframe", registry + "/web:mainframe", "wrong architecture"),
            new Broken("unreachable", "127.0.0.1:1/web:1", "network error")),
        broken -> {
          CommandResult result = deploy(broken.stack(), "image: " + broken.image());
          assertFalse(result.ok(), result.text());
          awaitOutput(broken.cause(), "pcctl", "stack", "ps", broken.stack());
          assertTrue(RetryingCli.run(pi1, "pcctl", "stack", "rm", broken.stack(), "--yes").ok());
        });
  }

  @Test
  @Order(6)
  void pushedVersionIsDeployedAutomatically() {
    CommandResult result =
        deployOnAllNodes(
            "1.1.0",
            "org.personalcontainers.auto-update: patch,"
                + " org.personalcontainers.auto-update.interval: 10s");
    assertTrue(result.ok(), result.text());
    push("web:1.2.0", serving("minor"), "");
    push("web:1.1.1", serving("three"), "");
    awaitAllServe("three");
    push("web:1.1.1", serving("four"), "");
    awaitAllServe("four");
  }

  @Test
  @Order(7)
  void brokenImageIsRolledBackExactlyOnce() {
    push("web:1.1.2", "exit 3", "");
    String rolledBack = "update rolled back: " + registry + "/web:1.1.2";
    awaitOutput(rolledBack, "pcctl", "stack", "ls");
    awaitAllServe("four");

    // The new leader's first check finds the same image, and a later one the fixed image.
    cluster
        .nodes()
        .forEach(node -> node.output("systemctl", "restart", "personal-containers-manager"));
    long checks = manifestChecks();
    Await.until(TIMEOUT, "two more checks", () -> manifestChecks() >= checks + 2);
    push("web:1.1.3", serving("five"), "");
    awaitAllServe("five");
    String events = RetryingCli.run(pi1, "pcctl", "events", "--type", "image-updated").out();
    assertEquals(1, events.lines().filter(line -> line.contains("web:1.1.2")).count(), events);
  }

  /** Counts the lines of the registry's access log. */
  private long manifestChecks() {
    return container
        .getLogs()
        .lines()
        .filter(line -> line.contains("\"HEAD /v2/web/manifests/1.1.2 "))
        .count();
  }

  @Test
  @Order(8)
  void appUpdateDeploysNewDigestOnce() {
    push("tool:latest", serving("one"), "");
    CommandResult deployed =
        RetryingCli.run(pi1, "pcctl", "app", "deploy", registry + "/tool", "--internal");
    assertTrue(deployed.ok(), deployed.text());
    String[] update = {"pcctl", "app", "update", "tool"};
    assertTrue(RetryingCli.run(pi1, update).out().startsWith("No changes"));
    push("tool:latest", serving("two"), "");
    CommandResult updated = RetryingCli.run(pi1, update);
    assertTrue(updated.ok() && !updated.out().startsWith("No changes"), updated.text());
    assertTrue(RetryingCli.run(pi1, update).out().startsWith("No changes"));
  }

  @Test
  @Order(9)
  void updateToMissingTagIsRefusedUnlessTheNodesHaveTheImage() {
    String[] tasks = {
      "docker", "service", "ps", "-q", "--filter", "desired-state=running", "tool_app"
    };
    String before = pi1.output(tasks);

    CommandResult refused = RetryingCli.run(pi1, "pcctl", "app", "update", "tool", ":1.O", "--yes");
    assertFalse(refused.ok(), refused.text());
    assertTrue(refused.err().contains("tool:1.O does not exist"), refused.text());
    assertEquals(before, pi1.output(tasks));

    for (RealNode node : cluster.nodes()) {
      node.shell("tar -c -C / usr/bin/busybox | docker import - " + registry + "/tool:1.O");
    }
    CommandResult local =
        RetryingCli.run(pi1, "pcctl", "app", "update", "tool", ":1.O", "--dry-run");
    assertTrue(local.ok(), local.text());
  }
}
