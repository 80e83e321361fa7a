package org.personalcontainers.lab.drill.health;

import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/** Suspends the agent of a follower. Its node keeps running, so it must not be replaced. */
final class FrozenAgentFault implements HealthFault {
  private static final String UNIT = "personal-containers-agent";

  private Optional<RealNode> frozen = Optional.empty();

  @Override
  public String name() {
    return "frozen-agent";
  }

  @Override
  public Expectation inject(DrillContext context) {
    ManagerProbe managers = new ManagerProbe(context);
    RealNode leader = managers.leader();
    RealNode node = managers.others(leader).getLast();
    frozen = Optional.of(node);
    node.output("systemctl", "kill", "--kill-whom=main", "--signal=STOP", UNIT);
    return new Expectation(FindingCode.AGENT_UNRESPONSIVE, EventSubject.node(node.name()), leader);
  }

  @Override
  public void repair(DrillContext context, Optional<Finding> finding) {
    frozen.ifPresent(
        node -> RemedyCommand.run(context, node, finding, "systemctl restart " + UNIT));
    context.check(
        finding.stream().noneMatch(found -> found.remedy().contains("pcctl node replace")),
        "the remedy suggests replacing a running node");
  }
}
