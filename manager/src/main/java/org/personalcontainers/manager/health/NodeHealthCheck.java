package org.personalcontainers.manager.health;

import java.util.Optional;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeName;

/** Reports nodes whose agent does not respond. */
final class NodeHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    input
        .cluster()
        .observations()
        .forEach(
            (node, observation) -> {
              if (observation instanceof Observation.Unreachable(String reason, _)
                  && !isExplained(node, input, findings)) {
                findings.add(
                    FindingCode.NODE_UNREACHABLE,
                    Severity.WARNING,
                    EventSubject.node(node),
                    "Node %s does not respond: %s.".formatted(node, reason),
                    remedy(node, input));
              }
            });
  }

  /** A leader that other managers still follow is not down. */
  private static boolean isExplained(NodeName node, HealthInput input, FindingCollector findings) {
    return findings.explainsOutageOf(node)
        || (input.status().leader().isEmpty()
            && QuorumHealthCheck.leaderOfOthers(input).equals(Optional.of(node)));
  }

  /** A node that is not admitted has instructions of its own. */
  private static String remedy(NodeName node, HealthInput input) {
    return input.status().waiting().stream()
        .filter(wait -> wait.kind() == PlanResponse.Kind.MANUAL_ACTION)
        .filter(wait -> wait.subject().equals("node " + node))
        .map(wait -> ReconciliationHealthCheck.capitalize(wait.text()))
        .findFirst()
        .orElse(
            "Check its power and network. If it is gone for good, run: pcctl node replace " + node);
  }
}
