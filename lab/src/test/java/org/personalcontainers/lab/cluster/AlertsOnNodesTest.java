package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/** Cuts the power of nodes, and counts the notifications at real ntfy and SMTP servers. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AlertsOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Pattern NTFY_TITLE = Pattern.compile("\"title\":\"home: ([^\"]*)\"");
  private static final Pattern MAIL_SUBJECT = Pattern.compile("(?m)^Subject: home: (.*)$");

  private RealLab lab;
  private ServiceContainers.Service ntfy;
  private ServiceContainers.Service mail;
  private String originalSpec = "";
  private int earlierNotifications;

  @BeforeAll
  void configureAlerts(RealLab realLab) {
    lab = realLab;
    ntfy = ServiceContainers.create(lab, "binwiederhier/ntfy");
    ntfy.withCommand("serve", "--visitor-request-limit-burst=100000")
        .waitingFor(Wait.forLogMessage(".*Listening on.*", 1))
        .start();
    mail = ServiceContainers.create(lab, "aiosmtpd");
    mail.waitingFor(Wait.forLogMessage(".*Server is listening.*", 1)).start();
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    RealNode pi1 = lab.node("pi1");
    pi1.shell("echo http://" + ntfy.address() + "/alerts | pcctl secret set ntfy_url");
    originalSpec =
        DaemonSocket.MANAGER
            .get(pi1, "/v1/spec", JsonCodec.of(SpecRevision.class))
            .orElseThrow()
            .yaml();
    // A third of the default grace period keeps the test short.
    String alerts =
        """
        alerts:
          grace: 1m
          ntfy: {url: secret:ntfy_url}
          email: {to: me@example.org, server: "%s:8025", tls: none}
          heartbeat: http://%s/heartbeat/publish?title=home:+heartbeat
        """
            .formatted(mail.address(), ntfy.address());
    apply(originalSpec + alerts);
  }

  private void apply(String yaml) {
    String script =
        "printf %s \"$1\" > /root/alerts.yml && EDITOR='cp /root/alerts.yml' pcctl cluster edit --yes --no-wait";
    CommandResult result = RetryingCli.run(lab.node("pi1"), "sh", "-c", script, "sh", yaml);
    assertTrue(result.ok(), result.toString());
  }

  @BeforeEach
  void countEarlierNotifications() {
    earlierNotifications = titles("alerts").size();
  }

  @AfterEach
  void bootNodes() {
    lab.boot(
        lab.nodes().stream().filter(node -> !node.isRunning()).map(RealNode::name).toList(),
        BrickDiskState.ATTACHED);
  }

  @AfterAll
  void removeAlerts() {
    try {
      System.out.println(mail.getLogs());
      apply(originalSpec);
    } finally {
      ntfy.stop();
      mail.stop();
    }
  }

  @Test
  void sendsTestNotificationAndHeartbeat() {
    Await.until(TIMEOUT, POLL_INTERVAL, "a heartbeat", () -> !titles("heartbeat").isEmpty());
    lab.node("pi2").output("pcctl", "alert", "test");
    awaitNotifications("test notification");
  }

  @Test
  void deadFollowerGivesOneAlertAndOneResolutionAcrossLeaderChange() {
    RealNode leader = leader();
    NodeName follower = others(leader).getLast();
    String alert = "NODE_UNREACHABLE node/" + follower;
    lab.kill(List.of(follower));
    awaitNotifications(alert);
    Await.until(
        TIMEOUT,
        POLL_INTERVAL,
        "alert ls to list the alert",
        () -> leader.output("pcctl", "alert", "ls").contains("ntfy, email"));
    leader.output("systemctl", "restart", "personal-containers-manager");
    bootNodes();
    awaitNotifications(alert, "resolved: " + alert);
  }

  @Test
  void deadLeaderGivesOneAlertAndOneResolution() {
    NodeName leader = leader().name();
    String alert = "NODE_UNREACHABLE node/" + leader;
    lab.kill(List.of(leader));
    int heartbeats = titles("heartbeat").size();
    awaitNotifications(alert);
    assertTrue(titles("heartbeat").size() > heartbeats, "the new leader calls the heartbeat URL");
    bootNodes();
    awaitNotifications(alert, "resolved: " + alert);
  }

  @Test
  void survivorSendsLossOfQuorumAndNoHeartbeat() {
    lab.kill(others(lab.node(others(leader()).getLast())));
    int heartbeats = titles("heartbeat").size();
    awaitNotifications("QUORUM_LOST");
    assertEquals(heartbeats, titles("heartbeat").size());
    assertTrue(mail.getLogs().contains("Check the power and network of"), mail.getLogs());
    bootNodes();
    awaitNotifications("QUORUM_LOST", "resolved: QUORUM_LOST");
  }

  /**
   * A finding that is still open when a fault starts, such as from the bootstrap, would be sent.
   */
  private RealNode leader() {
    Await.until(
        TIMEOUT,
        POLL_INTERVAL,
        "a healthy cluster",
        () -> lab.node("pi1").run("pcctl", "cluster", "status").ok());
    RealNode leader =
        lab.node(
            DaemonSocket.MANAGER
                .get(lab.node("pi1"), "/v1/status", JsonCodec.of(ClusterStatus.class))
                .flatMap(ClusterStatus::leader)
                .orElseThrow());
    Await.until(TIMEOUT, POLL_INTERVAL, "the findings to close", () -> !hasOpenProblem(leader));
    return leader;
  }

  private static boolean hasOpenProblem(RealNode leader) {
    String socket = "/run/personal-containers/manager.sock";
    return leader
        .output("curl", "-sf", "--unix-socket", socket, "http://localhost/metrics")
        .lines()
        .filter(line -> line.startsWith("personal_containers_manager_finding{"))
        .anyMatch(line -> !line.contains("severity=\"info\""));
  }

  private List<NodeName> others(RealNode node) {
    return lab.nodes().stream().map(RealNode::name).filter(it -> !it.equals(node.name())).toList();
  }

  /** Asserts that both servers have received exactly these titles during this test. */
  private void awaitNotifications(String... expected) {
    long start = System.nanoTime();
    int total = earlierNotifications + expected.length;
    Await.until(
        TIMEOUT,
        POLL_INTERVAL,
        "the notifications " + List.of(expected),
        () -> titles("alerts").size() >= total && subjects().size() >= total);
    for (List<String> all : List.of(titles("alerts"), subjects())) {
      assertEquals(List.of(expected), all.subList(earlierNotifications, all.size()));
    }
    System.out.printf(
        "%s after %d s%n",
        List.of(expected), Duration.ofNanos(System.nanoTime() - start).toSeconds());
  }

  private List<String> titles(String topic) {
    URI url = URI.create("http://" + ntfy.address() + "/" + topic + "/json?poll=1");
    try (InputStream messages = url.toURL().openStream()) {
      return find(NTFY_TITLE, new String(messages.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> subjects() {
    return find(MAIL_SUBJECT, mail.getLogs());
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
