package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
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

  private RealNode taskNode() {
    String name =
        pi1.shell("docker service ps podinfo_app -f desired-state=running --format '{{.Node}}'");
    return cluster.node(name.strip());
  }

  private RealNode leader() {
    return cluster.nodes().stream()
        .filter(
            node ->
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
