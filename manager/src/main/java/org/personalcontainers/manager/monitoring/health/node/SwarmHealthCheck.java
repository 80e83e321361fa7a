package org.personalcontainers.manager.monitoring.health.node;

import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports a swarm without a leader, and reachable nodes on which the swarm cannot run tasks. */
public final class SwarmHealthCheck implements HealthCheck {
  private static final String DOCKER_LOG = "systemctl status docker; journalctl -u docker";

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    // Only the agents on manager nodes report the swarm.
    boolean hasNoReporter =
        findings.has(FindingCode.AGENT_UNRESPONSIVE)
            && input.status().managers().stream()
                .allMatch(manager -> input.cluster().status(manager.node()).isEmpty());
    if (findings.has(FindingCode.QUORUM_LOST) || hasNoReporter) {
      return;
    }
    boolean networkFails = findings.has(FindingCode.PORT_BLOCKED, FindingCode.NETWORK_PARTITION);
    PlanningInput cluster = input.cluster();
    if (!cluster.areMembersKnown()) {
      findings.critical(
          FindingCode.SWARM_UNAVAILABLE,
          EventSubject.CLUSTER,
          "No swarm manager reports a leader, so the swarm cannot start or move tasks."
              + cluster.statuses().keySet().stream()
                  .flatMap(node -> problem(cluster, node).stream())
                  .limit(3)
                  .map(problem -> " " + problem)
                  .collect(Collectors.joining()),
          (networkFails ? "Fix the network findings first. " : "")
              + "Docker must run on a majority of the manager nodes. Run on each: "
              + DOCKER_LOG);
      return;
    }
    for (NodeName node : cluster.statuses().keySet()) {
      EventSubject subject = EventSubject.node(node);
      if (!networkFails && !findings.explainsOutageOf(node)) {
        problem(cluster, node)
            .ifPresent(message ->
                findings.warning(
                    FindingCode.NODE_NOT_READY,
                    subject,
                    message,
                    "Read Docker's log on %s: journalctl -u docker. If it shows no cause, run: systemctl restart docker"
                        .formatted(node)));
      }
    }
  }

  private static Optional<String> problem(PlanningInput cluster, NodeName node) {
    if (cluster.status(node).orElseThrow().swarm() instanceof Fact.Unknown<?>(String reason)) {
      return Optional.of("Docker on %s is not ready: %s.".formatted(node, reason));
    }
    return cluster
        .member(node)
        .filter(SwarmNode::isDown)
        .map(_ ->
            "Node %s responds, but the swarm reports it as Down and runs no tasks on it."
                .formatted(node));
  }
}
