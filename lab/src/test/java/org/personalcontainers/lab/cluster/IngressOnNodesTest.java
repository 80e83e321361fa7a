package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * With a real Traefik and podinfo, an app is served over HTTPS on every node and survives a node
 * failure. Slow, because compiling podinfo takes minutes.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IngressOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration FAILOVER = Duration.ofSeconds(30);

  private RealLab cluster;
  private LabIngress ingress;
  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    pi1 = lab.node("pi1");
    CommandResult result = pi1.runWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    assertTrue(result.ok(), result.toString());
  }

  @Test
  @Order(1)
  void servesAppOverHttpsOnEveryNode() {
    ingress.deploy(pi1);
    cluster.nodes().forEach(ingress::awaitServing);
  }

  @Test
  @Order(2)
  void redirectsHttpToHttps() {
    for (RealNode node : cluster.nodes()) {
      String output =
          pi1.shell(
              "curl -s -o /dev/null -w '%{redirect_url}' -H 'Host: "
                  + LabIngress.DOMAIN
                  + "' http://"
                  + node.address()
                  + "/a");
      assertEquals("https://" + LabIngress.DOMAIN + "/a", output);
    }
  }

  @Test
  @Order(3)
  void returns404ForUnknownHost() {
    String output =
        pi1.shell("curl -sk -o /dev/null -w '%{http_code}' https://" + pi1.address() + "/");
    assertEquals("404", output);
  }

  @Test
  @Order(4)
  void traefikHasNoDockerSocket() {
    String mounts =
        pi1.shell(
            "docker inspect $(docker ps -q --filter name=core_traefik) -f '{{json .Mounts}}'");
    assertFalse(mounts.contains("/run/docker.sock") || mounts.contains("/var/run"), mounts);
  }

  @Test
  @Order(5)
  void updatesSingleReplicaWithoutFailedRequests() {
    List<AvailabilityProbe> probes = startProbes();
    ingress.deployApp(pi1, "--env", "GREETING=one");
    probes.forEach(IngressOnNodesTest::assertNoFailures);
  }

  @Test
  @Order(6)
  void updatesReplicasWithoutFailedRequests() {
    ingress.deployApp(pi1, "--replicas", "3");
    List<AvailabilityProbe> probes = startProbes();
    ingress.deployApp(pi1, "--replicas", "3", "--env", "GREETING=two");
    probes.forEach(IngressOnNodesTest::assertNoFailures);
  }

  @Test
  @Order(7)
  void rollsBackCrashingUpdateWithoutFailedRequests() {
    List<AvailabilityProbe> probes = startProbes();
    CommandResult result =
        pi1.runWithin(
            TIMEOUT,
            "sh",
            "-c",
            "pcctl stack deploy - --name podinfo --yes <<'END'\n" + crashingStack() + "END");
    assertEquals(1, result.exitCode(), result.toString());
    assertTrue(result.err().contains("the update failed and was rolled back"), result.toString());
    probes.forEach(IngressOnNodesTest::assertNoFailures);
  }

  private List<AvailabilityProbe> startProbes() {
    return cluster.nodes().stream()
        .map(node -> AvailabilityProbe.start(node, LabIngress.DOMAIN, "/version"))
        .toList();
  }

  private static void assertNoFailures(AvailabilityProbe probe) {
    AvailabilityProbe.Stats stats = probe.stop();
    assertTrue(stats.total() > 0 && stats.failed() == 0, stats.toString());
  }

  /** Returns the app's compose file with a command that crashes. */
  private String crashingStack() {
    return pi1.output(
                "pcctl",
                "app",
                "deploy",
                LabIngress.PODINFO,
                "--port",
                "9898",
                "--domain",
                LabIngress.DOMAIN,
                "--replicas",
                "3",
                "--show")
            .replace("    networks:", "    command: [./podinfo, --no-such-flag]\n    networks:")
        + "\n";
  }

  @Test
  @Order(8)
  void survivesLeaderFailure() {
    RealNode dead = leader();
    cluster.kill(List.of(dead.name()));
    Await.until(
        FAILOVER,
        "the other nodes to serve the app",
        () -> survivors(dead).allMatch(LabIngress::isServing));
    cluster.boot(dead.name(), BrickDiskState.ATTACHED);
    ingress.awaitServing(dead);
  }

  @Test
  @Order(9)
  void reschedulesSingleReplicaAfterNodeFailure() {
    ingress.deployApp(pi1, "--replicas", "1");
    RealNode dead = taskNode();
    cluster.kill(List.of(dead.name()));
    Await.until(
        FAILOVER,
        "another node to run the app",
        () -> survivors(dead).allMatch(LabIngress::isServing));
    cluster.boot(dead.name(), BrickDiskState.ATTACHED);
    ingress.awaitServing(dead);
  }

  private RealNode taskNode() {
    String name =
        pi1.shell("docker service ps podinfo_app -f desired-state=running --format '{{.Node}}'");
    return cluster.node(name.strip());
  }

  private RealNode leader() {
    return cluster.nodes().stream()
        .filter(
            node ->
                pi1.output("pcctl", "cluster", "status")
                    .contains("\n" + node.name() + "      Leader"))
        .findFirst()
        .orElseThrow();
  }

  private Stream<RealNode> survivors(RealNode dead) {
    return cluster.nodes().stream().filter(node -> !node.name().equals(dead.name()));
  }

  @Test
  @Order(10)
  void recoversFromPowerCutOfAllNodes() {
    List<NodeName> all = cluster.nodes().stream().map(RealNode::name).toList();
    cluster.kill(all);
    all.forEach(name -> cluster.boot(name, BrickDiskState.ATTACHED));
    cluster.nodes().forEach(ingress::awaitServing);
  }
}
