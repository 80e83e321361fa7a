package org.personalcontainers.manager.monitoring.health.node;

import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.AdmissionRevocation;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports members whose agent responds without its certificate. */
public final class IdentityHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (NodeSpec node : input.cluster().spec().nodes().values()) {
      if (input.cluster().observations().get(node.name())
              instanceof Observation.Unreachable(_, _, var identity)
          && identity.orElse(null) instanceof Observation.IdentityProblem.UnknownKey(String key)
          && AdmissionRevocation.isAdmitted(input.documents(), node.name())) {
        findings.warning(
            FindingCode.NODE_IDENTITY_LOST,
            EventSubject.node(node.name()),
            "The machine at %s has no certificate for node %s, so the cluster cannot manage it. Its identity was deleted, or it was reinstalled. Its key is %s."
                .formatted(node.address(), node.name(), key),
            remedy(node.name(), input));
      }
    }
  }

  private static String remedy(NodeName node, HealthInput input) {
    return input.status().managers().stream().allMatch(manager -> manager.node().equals(node))
        ? "It is the only manager, so do not delete /var/lib/personal-containers/manager, the only copy of the cluster's state. Restore /var/lib/personal-containers/identity on %s from a backup, and reboot it."
            .formatted(node)
        : "%s\nIf the agent's log on %s shows the same key, run: pcctl node replace %s"
            .formatted(NodeHealthCheck.describeOnlyCopies(node, input), node, node);
  }
}
