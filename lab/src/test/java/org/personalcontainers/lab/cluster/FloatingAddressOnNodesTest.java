package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.drill.harness.PacketFilter;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Sends requests to the floating address from outside the cluster, with real keepalived. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FloatingAddressOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final CounterApp APP = CounterApp.POSTGRES;
  private static final String WEB =
      """
      x-external-host-names: [web.lab.test]
      services:
        application:
          image: %s
          stop_signal: SIGKILL
          entrypoint: [sh, -c, "mkdir /www && echo hello > /www/index.html && exec busybox httpd -f -h /www"]
      """
          .formatted(DatabaseStack.SQLITE_IMAGE);

  private RealLab lab;
  private String vip;
  private List<RealNode> nodes;

  @BeforeAll
  void deploy(RealLab newLab) {
    lab = newLab;
    nodes = lab.nodes();
    vip = CatalogueCluster.bootstrap(lab).first().address().replaceFirst("\\d+$", "9");
    LabStack.loadImages(lab, "traefik", DatabaseStack.POSTGRES_IMAGE, DatabaseStack.SQLITE_IMAGE);
  }

  private RealNode first() {
    return LabStack.runningNodes(lab).getFirst();
  }

  private String pcctl(String arguments) {
    String output = LabStack.pcctl(lab, arguments);
    System.out.println("$ pcctl " + arguments + "\n" + output);
    return output;
  }

  private List<RealNode> holders() {
    return nodes.stream()
        .filter(RealNode::isRunning)
        .filter(node -> !node.output("ip", "-o", "address", "show", "to", vip).isEmpty())
        .toList();
  }

  private RealNode awaitHolder() {
    Await.until(TIMEOUT, "one node to hold the address", () -> holders().size() == 1);
    return holders().getFirst();
  }

  private RealNode nodeOf(String stack, String service) {
    return nodes.stream()
        .filter(node -> !new LabStack(lab, stack).container(node, service).isEmpty())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the body, or curl's error. */
  private String request(String stack, String path) {
    String host = stack + ".lab.test";
    try {
      Process curl =
          new ProcessBuilder(
                  "curl",
                  "-ksSf",
                  "-m5",
                  "--noproxy",
                  "*",
                  "-u",
                  "admin:" + CounterApp.PASSWORD,
                  "--resolve",
                  host + ":443:" + vip,
                  "https://" + host + path)
              .redirectErrorStream(true)
              .start();
      return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean accepts(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral(vip), port), 300);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void awaitWeb() {
    Await.until(TIMEOUT, "the app to answer", () -> request("web", "/").equals("hello"));
  }

  private long awaitRows() {
    AtomicLong rows = new AtomicLong();
    Await.until(
        TIMEOUT,
        "the database to answer",
        () -> {
          String answer = request(APP.toString(), "/cgi-bin/rows");
          rows.set(answer.matches("(\\d+) \\1") ? Long.parseLong(answer.split(" ", -1)[0]) : 0);
          return rows.get() > 0;
        });
    return rows.get();
  }

  private void awaitFinding(FindingCode code) {
    Await.until(
        TIMEOUT,
        code.name(),
        () ->
            JsonCodec.large(ClusterStatus.class)
                .read(
                    first()
                        .run("pcctl", "cluster", "status", "-o", "json")
                        .out()
                        .getBytes(StandardCharsets.UTF_8))
                .health()
                .findings()
                .stream()
                .anyMatch(it -> it.code() == code));
  }

  private static void block(RealNode node, String hook, String match) {
    node.shell(
        "nft 'add table inet test; add chain inet test c { type filter hook %s priority -300; }; add rule inet test c %s drop'"
            .formatted(hook, match));
  }

  private void unblock() {
    nodes.forEach(node -> node.run("nft", "delete table inet test"));
  }

  @Test
  @Order(1)
  void refusesUnusableAddressesAndServesTheUiWithoutIngress() {
    Map.of(
            vip.replaceFirst("9$", "1"),
            "already in use",
            "192.0.2.7",
            "in the LAN",
            first().address(),
            "is the address of")
        .forEach((address, problem) -> {
          String error = first().run("pcctl", "cluster", "vip", address, "--yes").err();
          assertTrue(error.contains(problem), error);
        });

    pcctl("cluster vip " + vip + " --yes");

    awaitHolder();
    first().output("curl", "-kfsS", "https://" + vip + ":7670/");
  }

  @Test
  @Order(2)
  void servesAppsAndOpensNoInternalPort() {
    pcctl("stack deploy core --yes --set DOMAIN=lab.test --set " + LabIngress.SMALL_POOL);
    new LabStack(lab, "web").deploy(WEB);
    first().shell("printf " + CounterApp.PASSWORD + " | pcctl secret set counter-password");
    new LabStack(lab, APP.toString())
        .deploy(
            APP.compose()
                .replace("local:/local", "/opt/docker/services/${PCCTL_STACK}/more:/more"));

    awaitWeb();
    awaitRows();
    assertFalse(accepts(24007));
    for (RealNode node : nodes) {
      String scan =
          "for port in 22 2377 24007; do if nc -w1 %s $port -e true; then echo $port; fi; done"
              .formatted(vip);
      assertEquals(
          "22",
          node.output(
              "docker", "run", "--rm", "--entrypoint=sh", DatabaseStack.SQLITE_IMAGE, "-c", scan));
    }
    pcctl("cluster status");
  }

  @Test
  @Order(3)
  void leavesDeadIngressAndReportsConflictAndAbsence() {
    RealNode old = awaitHolder();
    try {
      block(old, "output", "tcp dport 80");
      Await.until(TIMEOUT, "the address to move", () -> !holders().contains(old));
      awaitWeb();
      nodes.forEach(node -> block(node, "output", "tcp dport 80"));
      awaitFinding(FindingCode.VIP_UNAVAILABLE);
      unblock();
      nodes.forEach(node -> block(node, "input", "ip protocol 112"));
      awaitFinding(FindingCode.VIP_CONFLICT);
    } finally {
      unblock();
    }
    awaitHolder();
    awaitWeb();
  }

  /** A single task is the hardest case: nothing else can answer while it moves. */
  @Test
  @Order(4)
  void drainFailsNoRequestExceptOneThatIsOpenWhenTheAddressMoves() {
    RealNode node = nodeOf("web", "application");
    drainUnderRequests(node);
    drainUnderRequests(awaitHolder());
  }

  private void drainUnderRequests(RealNode node) {
    int allowed = holders().contains(node) ? 1 : 0;
    List<String> answers = new ArrayList<>();
    CompletableFuture<String> drain =
        CompletableFuture.supplyAsync(() -> pcctl("node drain " + node + " --yes"));
    while (!drain.isDone()) {
      answers.add(request("web", "/"));
    }
    drain.join();
    String left = node.output("docker", "ps", "--format={{.Names}}");
    RealNode holder = awaitHolder();
    pcctl("node activate " + node + " --yes");
    awaitRows();

    List<String> failed = answers.stream().filter(it -> !it.equals("hello")).toList();
    System.out.println("failed of " + answers.size() + " requests: " + failed);
    assertTrue(failed.size() <= allowed, failed.toString());
    assertEquals("", left);
    assertNotEquals(node, holder);
  }

  @Test
  @Order(5)
  void appReturnsWithItsDataAtTheSameAddressAfterPowerCut() {
    RealNode victim = awaitHolder();
    if (!nodeOf(APP.toString(), "db").equals(victim)) {
      pcctl("volume move postgres_data --node " + victim + " --yes");
    }
    long before = awaitRows();

    long start = System.nanoTime();
    lab.kill(List.of(victim.name()));
    Await.until(Duration.ofSeconds(10), "the address to answer", () -> accepts(443));
    System.out.println("the address answers after " + Duration.ofNanos(System.nanoTime() - start));
    assertTrue(awaitRows() >= before);
    System.out.println("the app answers after " + Duration.ofNanos(System.nanoTime() - start));

    RealNode holder = awaitHolder();
    lab.boot(victim.name(), BrickDiskState.ATTACHED);
    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals(List.of(holder), holders(), "the address does not move back");
  }

  @Test
  @Order(6)
  void leavesNodeWithOutdatedRoutesButStaysAvailableWithoutQuorum() {
    RealNode old = awaitHolder();
    try {
      PacketFilter.isolateControlPlane(old);
      Await.until(Duration.ofSeconds(45), "the address to move", () -> !holders().contains(old));
      awaitWeb();
      awaitRows();

      String since = "--since=@" + old.output("date", "+%s");
      List<RealNode> others = nodes.stream().filter(node -> !node.equals(old)).toList();
      others.forEach(PacketFilter::isolateControlPlane);
      for (RealNode node : others) {
        Await.until(
            TIMEOUT,
            "keepalived to lower the priority of " + node,
            () ->
                node.output("journalctl", "--unit=personal-containers-vip", since)
                    .contains("priority from 150 to 100"));
      }
      awaitHolder();
      awaitWeb();
    } finally {
      nodes.forEach(PacketFilter::clear);
    }
    ClusterHealthCheck.await(lab, TIMEOUT);
  }

  @Test
  @Order(7)
  void movesAfterPartitionWithoutAnyManagerAndCanBeRemoved() {
    RealNode old = awaitHolder();
    nodes.forEach(node -> node.output("systemctl", "stop", "personal-containers-manager"));

    lab.disconnect(old.name());
    Await.until(Duration.ofSeconds(10), "the address to answer", () -> accepts(443));
    lab.reconnect(old.name());
    awaitHolder();
    awaitWeb();

    nodes.forEach(node -> node.output("systemctl", "start", "personal-containers-manager"));
    pcctl("cluster vip none --yes --no-wait");
    Await.until(TIMEOUT, "the address to be removed", () -> holders().isEmpty());
  }
}
