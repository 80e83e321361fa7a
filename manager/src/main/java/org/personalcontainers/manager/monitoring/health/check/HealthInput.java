package org.personalcontainers.manager.monitoring.health.check;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.status.LeaderProblems;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;

/**
 * Everything that health checks read.
 *
 * @param self the node of the manager that runs the checks
 * @param cluster the spec, the ledger and the observations
 * @param status the managers, and the work that the reconciler cannot do
 * @param nodes the latest report of each agent that responded
 * @param documents the contents of the store
 * @param failedRequests the ingress nodes and routes whose last probe failed
 * @param open the findings that the previous evaluation reported
 */
public record HealthInput(
    Instant now,
    NodeName self,
    PlanningInput cluster,
    Plan plan,
    ClusterStatus status,
    LeaderProblems problems,
    SortedMap<NodeName, NodeReport> nodes,
    SortedMap<DocumentName, StoredDocument> documents,
    List<RequestPathProber.Failure> failedRequests,
    List<Finding> open) {
  /**
   * The response of an agent.
   *
   * @param requested this manager's clock when it sent the request
   * @param received this manager's clock when the response arrived
   */
  public record NodeReport(NodeHealth health, Instant requested, Instant received) {}

  public boolean isOpen(FindingCode code, EventSubject subject) {
    return open.stream().anyMatch(it -> it.code() == code && it.subject().equals(subject));
  }

  /** Returns whether the node has a current observation. */
  public boolean isReady(NodeName node) {
    return status.nodes().stream()
        .anyMatch(it -> it.name().equals(node) && it.state() == ClusterStatus.NodeState.READY);
  }

  public Optional<MachineHealth> machine(NodeName node) {
    return health(node).flatMap(health -> health.machine().flatMap(Fact::ifKnown));
  }

  /** Returns the report of the node's manager, if both it and the agent responded. */
  public Optional<ManagerHealth> manager(NodeName node) {
    return health(node).flatMap(NodeHealth::manager).filter(_ -> cluster.status(node).isPresent());
  }

  public Optional<NodeHealth> health(NodeName node) {
    return Optional.ofNullable(nodes.get(node)).map(NodeReport::health);
  }
}
