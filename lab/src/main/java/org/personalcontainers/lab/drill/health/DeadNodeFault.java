package org.personalcontainers.lab.drill.health;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/** Cuts the power of the leader's node, which also has a brick and tasks. */
final class DeadNodeFault implements HealthFault {
  private Optional<RealNode> dead = Optional.empty();

  @Override
  public String name() {
    return "dead-node";
  }

  @Override
  public Expectation inject(DrillContext context) {
    String leader =
        context
            .anyRunningNode()
            .output("sh", "-c", "pcctl cluster status | awk '/^Leader:/ { print $2 }'");
    RealNode node = context.node(leader);
    dead = Optional.of(node);
    context.lab().kill(List.of(node.name()));
    return new Expectation(
        FindingCode.NODE_UNREACHABLE, EventSubject.node(node.name()), context.anyRunningNode());
  }

  @Override
  public void repair(DrillContext context, Optional<Finding> finding) {
    dead.filter(node -> !node.isRunning()).ifPresent(node -> context.boot(node.name()));
  }
}
