package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Deploys apps beside each other, and attacks one of them from another. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IsolationOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** An admin deploys it, so it can change its routes and take any name. */
  private static final String HOSTILE =
      """
      x-external-host-names: [hostile.lab.test]
      services:
        app:
          image: traefik:v3.7.15
          entrypoint: [sleep, "9999"]
          stop_grace_period: 1s
          cap_add: [NET_ADMIN]
          networks: {proxy_isolated: {aliases: [podinfo_app]}}
          deploy: {mode: global}
      """;

  private RealLab lab;
  private CatalogueCluster cluster;

  @BeforeAll
  void deployOneApp(RealLab newLab) {
    lab = newLab;
    cluster = CatalogueCluster.bootstrap(lab);
    LabIngress ingress = new LabIngress(lab);
    ingress.loadIfMissing(System.out::println);
    cluster.deploy("core");
    ingress.deployApp(cluster.first());
    lab.nodes().forEach(ingress::awaitServing);
  }

  private void deployApp(String name, String option) {
    cluster.pcctl(
        "app",
        "deploy",
        LabIngress.PODINFO,
        "--name",
        name,
        "--port=9898",
        "--domain",
        name + ".lab.test",
        "--yes",
        option);
  }

  private void awaitRoute(String name) {
    String command = "curl -fsk -m3 --connect-to ::127.0.0.1 https://" + name + ".lab.test/version";
    lab.nodes()
        .forEach(node ->
            Await.until(
                TIMEOUT, node + " to serve " + name, () -> node.run("sh", "-c", command).ok()));
  }

  private static CommandResult in(RealNode node, String service, String script) {
    return node.run(
        "sh",
        "-c",
        "nsenter -n -t $(docker inspect -f '{{.State.Pid}}' $(docker ps -qf name=^$0\\\\.)) sh -c \"$1\"",
        service,
        script);
  }

  private static List<String> addresses(RealNode node, String service) {
    return in(
            node,
            service,
            "ip -j -4 address show scope global | jq -r '.[].addr_info[].local // empty'")
        .out()
        .lines()
        .toList();
  }

  @Test
  @Order(1)
  void deployingTwentyAppsFailsNoRequest() {
    String tasks = cluster.first().shell("docker service ps -q core_traefik");
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Integer> requests =
        CompletableFuture.supplyAsync(
            () -> {
              int count = 0;
              for (; !done.get(); count++) {
                assertTrue(LabIngress.isServing(lab.nodes().get(count % 3)), "request " + count);
                Await.elapse(Duration.ofMillis(100));
              }
              return count;
            },
            Thread::startVirtualThread);
    try {
      IntStream.rangeClosed(1, 20).forEach(number -> deployApp("app" + number, "--no-wait"));
      IntStream.rangeClosed(1, 20).forEach(number -> awaitRoute("app" + number));
    } finally {
      done.set(true);
    }
    System.out.println(requests.join() + " requests succeeded");
    assertEquals(tasks, cluster.first().shell("docker service ps -q core_traefik"));
  }

  @Test
  @Order(2)
  void hostileAppReachesNoOtherApp() {
    cluster
        .first()
        .outputWithin(
            TIMEOUT,
            "sh",
            "-c",
            "echo \"$0\" | pcctl stack deploy - --name hostile --yes",
            HOSTILE);
    List<String> victim =
        lab.nodes().stream().flatMap(node -> addresses(node, "podinfo_app").stream()).toList();
    String overlay =
        victim.stream().filter(it -> it.startsWith("172.20.")).findFirst().orElseThrow();
    for (RealNode node : lab.nodes()) {
      assertTrue(in(node, "core_traefik", "nc -zw2 " + overlay + " 9898").ok());
      victim.forEach(address ->
          assertFalse(in(node, "hostile_app", "nc -zw1 " + address + " 9898").ok(), address));
      assertTrue(resolves(node, "core_traefik"));
      assertFalse(resolves(node, "app1_app") || resolves(node, "tasks.app1_app"));
      assertTrue(LabIngress.isServing(node));

      // Even a packet that gets no reply must not pass through the ingress.
      String ingress =
          addresses(node, "core_traefik").stream()
              .filter(it ->
                  it.startsWith("172.20.")
                      && in(node, "hostile_app", "ip route add " + overlay + " via " + it).ok())
              .findFirst()
              .orElseThrow();
      assertFalse(in(node, "hostile_app", "nc -zw1 " + overlay + " 9898").ok(), "via " + ingress);
      assertEquals(
          "0",
          in(node, "core_traefik", "nstat -asz IpForwDatagrams | awk '/^Ip/ {print $2}'")
              .out()
              .strip());
    }
  }

  private static boolean resolves(RealNode node, String name) {
    return in(
            node,
            "hostile_app",
            "timeout 2 busybox nslookup -type=a " + name + ". 127.0.0.11 | grep -q ^Name")
        .ok();
  }

  @Test
  @Order(3)
  void stackReachesAnotherAfterJoiningItsNetwork() {
    cluster.pcctl("app", "deploy", LabIngress.PODINFO, "--name=cache", "--internal", "--yes");
    cluster
        .first()
        .outputWithin(
            TIMEOUT,
            "sh",
            "-c",
            "echo \"$0\" | pcctl stack deploy - --name hostile --network cache_default --yes",
            HOSTILE);

    cluster.pcctl(
        "stack", "exec", "hostile", "app", "--", "wget", "-qO-", "http://cache_app:9898/version");
  }

  @Test
  @Order(4)
  void fullPoolGrowsOneNodeAtATime() {
    deployApp("app21", "--no-wait");
    deployApp("app22", "--no-wait");
    CompletableFuture<Void> deployment =
        CompletableFuture.runAsync(
            () -> {
              deployApp("app23", "--no-wait");
              awaitRoute("app23");
            },
            Thread::startVirtualThread);

    Await.until(
        TIMEOUT,
        Duration.ofSeconds(1),
        "the deployment",
        () -> {
          assertTrue(
              lab.nodes().stream().filter(LabIngress::isServing).count() >= 2, "two nodes serve");
          return deployment.isDone();
        });
    deployment.join();
    assertTrue(cluster.pcctl("stack", "history", "core").contains("more app networks"));
  }
}
