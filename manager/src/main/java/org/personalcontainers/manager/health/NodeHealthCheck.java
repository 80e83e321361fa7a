package org.personalcontainers.manager.health;

import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.spec.NodeName;

/** Reports nodes whose agent does not respond. */
final class NodeHealthCheck implements HealthCheck {
  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (NodeName node : input.cluster().spec().nodes().keySet()) {
      if (input.cluster().status(node).isEmpty() && !findings.explainsOutageOf(node)) {
        findings.add(
            FindingCode.NODE_UNREACHABLE,
            Severity.WARNING,
            EventSubject.node(node),
            "Node %s does not respond.".formatted(node),
            "Check its power and network. If it is gone for good, run: pcctl node replace " + node);
      }
    }
  }
}
