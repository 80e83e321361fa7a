package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * A worker serves as an ingress node with a real Traefik, because its agent fetches the routes from
 * the swarm managers. Slow, because compiling podinfo takes minutes.
 */
@RealNodes(4)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkersOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private RealLab cluster;
  private LabIngress ingress;
  private RealNode pi1;
  private RealNode worker;

  @BeforeAll
  void bootstrap(RealLab lab) {
    cluster = lab;
    ingress = new LabIngress(lab);
    ingress.load(System.out::println);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    pi1 = lab.node("pi1");
    worker =
        lab.nodes().stream()
            .filter(node ->
                node.output("docker", "info", "-f", "{{.Swarm.ControlAvailable}}").equals("false"))
            .findFirst()
            .orElseThrow();
    ingress.deploy(pi1);
  }

  @Test
  @Order(1)
  void workerServesLikeOtherNodes() {
    cluster.nodes().forEach(ingress::awaitServing);
  }

  /** Only the worker's agent can read the routes, not other processes on that node. */
  @Test
  @Order(2)
  void rejectsRoutesRequestWithoutCertificate() {
    String url = "https://" + pi1.address() + ":7671/v1/routes";
    String output = worker.shell("curl -sk -o /dev/null -w '%{http_code}' " + url);
    assertEquals("403", output);
  }

  /** The worker's agent keeps a connection open to one manager node. */
  @Test
  @Order(3)
  void workerGetsNewRoutesAfterItsProviderFails() {
    RealNode dead = routeProvider();
    cluster.kill(List.of(dead.name()));
    String domain = "later.lab.test";
    deploy(
        managers().filter(node -> !node.name().equals(dead.name())).findFirst().orElseThrow(),
        domain);
    Await.until(TIMEOUT, worker + " to serve " + domain, () -> isServed(domain));
    cluster.boot(dead.name(), BrickDiskState.ATTACHED);
    ingress.awaitServing(dead);
  }

  private RealNode routeProvider() {
    String output = worker.output("ss", "-Htn", "state", "established", "dport = :7671");
    return managers()
        .filter(node -> output.contains(node.address() + ":7671"))
        .findFirst()
        .orElseThrow();
  }

  private Stream<RealNode> managers() {
    return cluster.nodes().stream().filter(node -> !node.name().equals(worker.name()));
  }

  private static void deploy(RealNode from, String domain) {
    String[] arguments = {
      "pcctl",
      "app",
      "deploy",
      LabIngress.PODINFO,
      "--name",
      "later",
      "--port",
      "9898",
      "--domain",
      domain
    };
    Await.until(
        TIMEOUT, "the deployment to succeed", () -> from.runWithin(TIMEOUT, arguments).ok());
  }

  private boolean isServed(String domain) {
    try (ProbeConnection connection = ProbeConnection.tls(worker.address(), 443, domain)) {
      return connection.get("/version") == 200;
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  @Order(4)
  void runsTraefikOnlyOnIngressNodes() {
    applyIngress("ingress: {nodes: [" + pi1 + ", " + worker + "]}");
    Await.until(
        TIMEOUT,
        "Traefik to run only on " + pi1 + " and " + worker,
        () -> traefikNodes().equals(List.of(pi1.name(), worker.name())));
    applyIngress("ingress: {nodes: all}");
    cluster.nodes().forEach(ingress::awaitServing);
  }

  private void applyIngress(String section) {
    pi1.shell(
        "{ pcctl cluster show --output yaml | sed '/^ingress:/,$d'; echo '"
            + section
            + "'; } > /root/cluster.yml");
    CommandResult result =
        pi1.run("pcctl", "cluster", "apply", "--file", "/root/cluster.yml", "--yes");
    assertTrue(result.ok(), result.toString());
  }

  private List<NodeName> traefikNodes() {
    return cluster.nodes().stream()
        .filter(
            node -> !node.output("docker", "ps", "-q", "--filter", "name=core_traefik").isEmpty())
        .map(RealNode::name)
        .toList();
  }
}
