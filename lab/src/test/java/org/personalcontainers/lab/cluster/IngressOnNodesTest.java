package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.drill.harness.PacketFilter;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * With a real Traefik and podinfo, an app is served over HTTPS on every node and survives a node
 * failure. Slow, because compiling podinfo takes minutes.
 */
@RealNodes(3)
class IngressOnNodesTest extends IngressContract {
  private static final Duration FAILOVER = Duration.ofSeconds(30);

  /** Swarm alone takes up to 30 s to move a task if it must elect a leader first. */
  private static final Duration SWARM_LEADER_FAILOVER = Duration.ofSeconds(60);

  @Override
  protected void deployIngress() {
    ingress.deployCore(pi1);
  }

  @Test
  @Order(20)
  void traefikHasNoDockerSocket() {
    String mounts =
        pi1.shell(
            "docker inspect $(docker ps -q --filter name=core_traefik) -f '{{json .Mounts}}'");
    assertFalse(mounts.contains("/run/docker.sock") || mounts.contains("/var/run"), mounts);
  }

  @Test
  @Order(21)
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
  @Order(22)
  void reschedulesSingleReplicaAfterNodeFailure() {
    ingress.deployApp(pi1, "--replicas", "1");
    RealNode dead = taskNode();
    boolean leadsSwarm =
        dead.shell("docker node inspect self -f '{{.ManagerStatus.Leader}}'")
            .strip()
            .equals("true");
    cluster.kill(List.of(dead.name()));
    long start = System.nanoTime();
    try {
      Await.until(
          leadsSwarm ? SWARM_LEADER_FAILOVER : FAILOVER,
          "another node to run the app",
          () -> survivors(dead).allMatch(LabIngress::isServing));
    } finally {
      System.out.printf(
          "waited %d s after the loss of %s; it led the swarm: %b%n",
          Duration.ofNanos(System.nanoTime() - start).toSeconds(), dead, leadsSwarm);
      cluster.boot(dead.name(), BrickDiskState.ATTACHED);
    }
    ingress.awaitServing(dead);
  }

  /** Comes last, because it leaves a health check that a new task never passes. */
  @Test
  @Order(23)
  void servesTaskThatStartsWhileSwarmHasNoLeader() {
    Await.until(TIMEOUT, "the swarm to have a leader", () -> taskState().equals("running"));
    pi1.shell(
        "docker service update --detach --no-resolve-image --update-order stop-first"
            + " --health-cmd 'test -e /tmp/ready' --health-interval 1s --health-start-period 10m"
            + " podinfo_app");
    for (RealNode node : cluster.nodes()) {
      Await.until(
          TIMEOUT,
          node + " to wait for the task's health check",
          () -> seesStartingTask(node) && !LabIngress.isServing(node));
    }
    RealNode host = taskNode();
    List<AvailabilityProbe> probes;
    try {
      cluster.nodes().forEach(PacketFilter::isolateControlPlane);
      host.shell("docker exec $(docker ps -q --filter name=podinfo_app) touch /tmp/ready");
      // The old leader takes up to 20 s to step down, and its agent 10 s more to time out.
      Await.until(
          SWARM_LEADER_FAILOVER,
          "all nodes to serve the app without a swarm leader",
          () -> cluster.nodes().stream().allMatch(LabIngress::isServing));
      probes = startProbes();
    } finally {
      cluster.nodes().forEach(PacketFilter::clear);
    }
    Await.until(TIMEOUT, "the swarm to confirm the task", () -> taskState().equals("running"));
    probes.forEach(IngressContract::assertNoFailures);
  }

  private static boolean seesStartingTask(RealNode node) {
    String socket = "/run/personal-containers/ingress/docker.sock";
    return node.run("curl", "-s", "--unix-socket", socket, "http://agent/tasks")
        .out()
        .contains("\"starting\"");
  }

  private String taskState() {
    String task = "$(docker service ps -q -f desired-state=running podinfo_app)";
    return pi1.run("sh", "-c", "docker inspect -f '{{.Status.State}}' " + task).out().strip();
  }

  private RealNode taskNode() {
    String name =
        pi1.shell("docker service ps podinfo_app -f desired-state=running --format '{{.Node}}'");
    return cluster.node(name.strip());
  }

  private RealNode leader() {
    return cluster.nodes().stream()
        .filter(node ->
            pi1.run("pcctl", "cluster", "status")
                .out()
                .contains("\nLeader:   " + node.name() + " "))
        .findFirst()
        .orElseThrow();
  }

  private Stream<RealNode> survivors(RealNode dead) {
    return cluster.nodes().stream().filter(node -> !node.name().equals(dead.name()));
  }
}
