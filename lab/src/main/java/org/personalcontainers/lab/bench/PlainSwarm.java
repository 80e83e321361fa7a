package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * A plain three-node swarm with a three-task service. Only swarm reacts to a node failure. All
 * nodes are managers unless one was demoted.
 */
final class PlainSwarm {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int NODES = 3;
  private static final int TASKS = 3;

  /** Builds a single-file image on every node, because no registry is reachable. */
  private static final String BUILD_IMAGE =
      "tar -C / -c usr/bin/busybox | docker import - bench/idle:1 > /dev/null";

  /** Until the node has a worker certificate, it can restart its manager. */
  private static final String IS_WORKER =
      "timeout 5 docker info -f '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}}'"
          + " | grep -qx 'active false' && openssl x509 -noout -subject"
          + " -in /var/lib/docker/swarm/certificates/swarm-node.crt | grep -q swarm-worker";

  private final RealLab lab;
  private Optional<NodeName> worker = Optional.empty();

  PlainSwarm(RealLab lab) {
    this.lab = lab;
  }

  void create() {
    lab.nodes().forEach(node -> node.shell(BUILD_IMAGE));
    RealNode first = lab.nodes().getFirst();
    first.output("docker", "swarm", "init", "--advertise-addr", first.address());
    String token = first.output("docker", "swarm", "join-token", "-q", "manager");
    lab.nodes().stream()
        .skip(1)
        .forEach(node -> node.output("docker", "swarm", "join", "--token", token, first.address()));
    awaitHealthy();
  }

  /** Demotes one manager to a worker and returns it. */
  RealNode demoteOne() {
    awaitHealthy();
    RealNode leader = leader();
    RealNode demoted = others(leader).getFirst();
    leader.output("docker", "node", "demote", demoted.name().value());
    worker = Optional.of(demoted.name());
    awaitHealthy();
    return demoted;
  }

  void promote(RealNode demoted) {
    leader().output("docker", "node", "promote", demoted.name().value());
    worker = Optional.empty();
    awaitHealthy();
  }

  /** An existing session would get the new period only with its next heartbeat. */
  void setHeartbeat(String heartbeat) {
    String before = leader().output("docker", "info", "-f", "{{.Swarm.Cluster.Spec.Dispatcher}}");
    leader().output("docker", "swarm", "update", "--dispatcher-heartbeat", heartbeat);
    String after = leader().output("docker", "info", "-f", "{{.Swarm.Cluster.Spec.Dispatcher}}");
    if (!after.equals(before)) {
      lab.nodes().forEach(PlainSwarm::renewSession);
    }
  }

  /** A restarted engine requests the heartbeat period again. */
  private static void renewSession(RealNode node) {
    node.output("systemctl", "restart", "docker");
  }

  void deploy(String restartDelay) {
    awaitHealthy();
    leader()
        .shell(
            "docker service create -d -q --no-resolve-image --name idle --replicas "
                + TASKS
                + " --stop-grace-period 1s --restart-delay "
                + restartDelay
                + " bench/idle:1 /usr/bin/busybox sleep 1000000 > /dev/null");
    Await.until(
        TIMEOUT,
        "a task on each node",
        () -> lab.nodes().stream().allMatch(node -> tasksOn(node) == 1));
  }

  void undeploy() {
    leader().output("docker", "service", "rm", "idle");
    Await.until(
        TIMEOUT,
        "the tasks to stop",
        () -> lab.nodes().stream().allMatch(node -> tasksOn(node) == 0));
  }

  RealNode leader() {
    return lab.nodes().stream()
        .filter(RealNode::isRunning)
        .filter(PlainSwarm::isLeader)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the swarm has no leader"));
  }

  /** Returns the milliseconds from the power cut until all tasks run on the other nodes. */
  double kill(RealNode victim) {
    List<RealNode> others = others(victim);
    long startedAt = System.nanoTime();
    lab.kill(List.of(victim.name()));
    Await.until(
        TIMEOUT,
        "all tasks to run on the other nodes",
        () -> others.stream().mapToInt(PlainSwarm::tasksOn).sum() == TASKS);
    return (System.nanoTime() - startedAt) / 1e6;
  }

  void restart(RealNode victim) {
    lab.boot(victim.name(), BrickDiskState.ATTACHED);
    awaitHealthy();
  }

  private List<RealNode> others(RealNode excluded) {
    return lab.nodes().stream().filter(node -> !node.name().equals(excluded.name())).toList();
  }

  private void awaitHealthy() {
    String description =
        worker.map(name -> "two managers and the worker " + name).orElse("three managers");
    Await.until(TIMEOUT, description, () -> lab.nodes().stream().allMatch(this::hasExpectedRole));
  }

  private boolean hasExpectedRole(RealNode node) {
    return worker.filter(node.name()::equals).isPresent()
        ? node.run("sh", "-c", IS_WORKER).ok()
        : reportsHealthySwarm(node);
  }

  private boolean reportsHealthySwarm(RealNode manager) {
    CommandResult output =
        manager.run(
            "timeout", "5", "docker", "node", "ls", "--format", "{{.Status}} {{.ManagerStatus}}");
    return isHealthy(output.out(), worker.isPresent() ? 1 : 0);
  }

  /**
   * Returns true if all nodes are ready and all but the workers are reachable managers.
   *
   * @param members the output of {@code docker node ls}, one line per node
   */
  static boolean isHealthy(String members, int workers) {
    List<String> ready = members.lines().filter(line -> line.startsWith("Ready")).toList();
    long managers = ready.stream().filter(line -> line.matches("Ready (Leader|Reachable)")).count();
    long others = ready.stream().filter(line -> line.strip().equals("Ready")).count();
    return managers == NODES - workers && others == workers;
  }

  private static boolean isLeader(RealNode node) {
    CommandResult output =
        node.run("docker", "node", "inspect", "self", "-f", "{{.ManagerStatus.Leader}}");
    return output.text().equals("true");
  }

  /** Queries the local engine, which needs no swarm leader. */
  private static int tasksOn(RealNode node) {
    String label = "label=com.docker.swarm.service.name=idle";
    return (int) node.run("docker", "ps", "-q", "--filter", label).out().lines().count();
  }
}
