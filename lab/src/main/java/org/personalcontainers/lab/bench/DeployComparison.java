package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/** Deploys one compose file alternately with pcctl and with plain Docker. */
final class DeployComparison {
  static final int PORT = 9898;

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String FILE = "/root/bench-deploy.yml";
  private static final String DOCKER_DEPLOY =
      "docker stack deploy --detach --resolve-image never -c ";
  private static final String PCCTL_DEPLOY = "pcctl stack deploy ";

  private final RealNode node;

  DeployComparison(RealNode node) {
    this.node = node;
    write(
        """
        services:
          web:
            image: '%s'
            healthcheck:
              test: [CMD, podcli, check, http, 'localhost:9898/healthz']
              start_interval: 500ms
              start_period: 30s
              interval: 30s
            deploy: {replicas: 3}
        """
            .formatted(LabIngress.PODINFO));
  }

  List<Timings> measureFirstDeploy(int rounds) {
    List<Double> docker = new ArrayList<>();
    List<Double> pcctl = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      docker.add(milliseconds(this::deployWithDocker));
      removeDockerStack();
      pcctl.add(milliseconds(this::deployWithPcctl));
      removePcctlStack();
    }
    return List.of(
        new Timings(DOCKER_DEPLOY + FILE + ", until running", docker),
        new Timings(PCCTL_DEPLOY + FILE, pcctl));
  }

  List<Timings> measureUnchangedDeploy(int rounds) {
    deployWithDocker();
    deployWithPcctl();
    List<Double> docker = new ArrayList<>();
    List<Double> pcctl = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      docker.add(milliseconds(() -> run(DOCKER_DEPLOY + FILE + " bare")));
      pcctl.add(milliseconds(this::deployWithPcctl));
    }
    removeDockerStack();
    removePcctlStack();
    return List.of(
        new Timings(DOCKER_DEPLOY + FILE, docker), new Timings(PCCTL_DEPLOY + FILE, pcctl));
  }

  /** Deploys one container that listens on a host port of the given node. */
  void deployOnHostPort(RealNode target) {
    write(
        """
        services:
          web:
            image: '%s'
            ports: [{target: %d, published: %d, mode: host}]
            deploy: {placement: {constraints: [node.hostname == %s]}}
        """
            .formatted(LabIngress.PODINFO, PORT, PORT, target.name()));
    deployWithPcctl();
  }

  private void write(String compose) {
    node.shell("cat > " + FILE + " <<'END'\n" + compose + "\nEND");
  }

  private void deployWithDocker() {
    run(DOCKER_DEPLOY + FILE + " bare");
    Await.until(
        TIMEOUT,
        Duration.ofMillis(50),
        "the Docker stack to be running",
        () ->
            node.shell("docker service ls --filter name=bare_web --format '{{.Replicas}}'")
                .equals("3/3"));
  }

  private void deployWithPcctl() {
    run(PCCTL_DEPLOY + FILE + " --name ours --yes");
  }

  private void removeDockerStack() {
    run("docker stack rm bare");
    Await.until(
        TIMEOUT,
        "the Docker stack to be removed",
        () -> node.shell("docker network ls -q --filter name=bare_").isEmpty());
  }

  void removePcctlStack() {
    run("pcctl stack rm ours --yes");
  }

  private void run(String command) {
    CommandResult output = node.runWithin(TIMEOUT, "sh", "-c", command);
    if (!output.ok()) {
      throw new LabException("`" + command + "` failed on " + node + ": " + output.errorSummary());
    }
  }

  private static double milliseconds(Runnable action) {
    long startedAt = System.nanoTime();
    action.run();
    return (System.nanoTime() - startedAt) / 1e6;
  }
}
