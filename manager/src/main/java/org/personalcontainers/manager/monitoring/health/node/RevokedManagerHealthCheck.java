package org.personalcontainers.manager.monitoring.health.node;

import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports that an agent rejects this manager, as after a recovery without this node. */
public final class RevokedManagerHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    var observations = input.cluster().observations();
    observations.forEach((node, observation) -> {
      if (observation instanceof Observation.Unreachable(_, _, var identity)
          && identity.orElse(null) instanceof Observation.IdentityProblem.ManagerRevoked) {
        findings.markOutageExplained(node);
        findings.critical(
            FindingCode.MANAGER_REVOKED,
            EventSubject.CLUSTER,
            "Node %s has revoked the key of the manager on %s, so the cluster continues without %s. Changes and files written here do not reach it."
                .formatted(node, input.self(), input.self()),
            "Check with pcctl cluster status on %s. Then power off or reset each node that it does not list; see \"An old node returns\" in docs/guides/disaster-recovery.md"
                .formatted(node));
      }
    });
  }
}
