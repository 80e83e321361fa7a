package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Docker omits a task from DNS if Swarm elects a leader before the task is healthy. */
@RealNodes(3)
class ServiceDiscoveryOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String WAIT_FILE = "/opt/docker/services/election/state/wait";
  private static final String FILE =
      """
      services:
        client: &service
          image: postgres:17
          command: [sleep, 1d]
          cap_add: [NET_RAW]
          stop_grace_period: 1s
          healthcheck: {test: "true", interval: 1s}
          deploy: {placement: {constraints: [node.hostname == @NODE@]}}
        server:
          <<: *service
          healthcheck: {test: test ! -e /state/wait, interval: 1s, start_period: 1h, start_interval: 1s}
          volumes: [/opt/docker/services/election/state:/state]
      """;

  @Test
  void findsTaskThatStartedDuringElection(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    LabStack.loadImages(lab, DatabaseStack.POSTGRES_IMAGE);
    RealNode leader = lab.nodes().stream().filter(it -> isLeader(it)).findFirst().orElseThrow();
    RealNode node = lab.nodes().stream().filter(it -> !isLeader(it)).findFirst().orElseThrow();
    LabStack stack = new LabStack(lab, "election");
    stack.deploy(FILE.replace("@NODE@", node.toString()));
    String client = stack.container(node, "client");

    node.shell("touch " + WAIT_FILE + " && docker kill " + stack.container(node, "server"));
    Await.until(
        TIMEOUT,
        "the next container",
        () -> !node.shell("docker ps -q -f name=election_server -f health=starting").isEmpty());
    leader.shell("systemctl restart docker");
    Await.until(
        TIMEOUT,
        "Swarm to stop waiting for the health check",
        () ->
            node.run(
                    "docker",
                    "service",
                    "ps",
                    "election_server",
                    "--filter=desired-state=running",
                    "--format={{.CurrentState}}")
                .out()
                .startsWith("Running"));
    node.shell("rm " + WAIT_FILE);

    Await.until(
        TIMEOUT,
        "the client to find the server",
        () -> node.run("docker", "exec", client, "ping", "-c", "1", "server").ok());
    assertEquals(client, stack.container(node, "client"));
    stack.remove();
  }

  private static boolean isLeader(RealNode node) {
    return node.shell("docker node inspect self --format '{{.ManagerStatus.Leader}}'")
        .equals("true");
  }
}
