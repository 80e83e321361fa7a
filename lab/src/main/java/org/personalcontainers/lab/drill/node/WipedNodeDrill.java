package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.step.Impact;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.NodeReplacement;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Wipes both disks of a node and keeps its name and join.yml. It must stay outside the cluster
 * until the operator replaces it, and then get all data back.
 */
public final class WipedNodeDrill implements Drill {
  private static final NodeName NODE = new NodeName("pi2");
  private static final Duration OBSERVATION_TIME = Duration.ofSeconds(20);

  @Override
  public String name() {
    return "wiped-node";
  }

  @Override
  public String description() {
    return "wipe a node's disks; it must stay outside the cluster until the operator replaces it";
  }

  @Override
  public void run(DrillContext context) {
    RealNode pi1 = context.node("pi1");
    pi1.shell("echo kept > /opt/docker/services/wiped && sync -f /opt/docker/services");
    context.lab().wipe(NODE);
    NodeReplacement replacement = new NodeReplacement(context, pi1, NODE);
    replacement.requestJoin();
    context.sleep(OBSERVATION_TIME);
    RealNode node = context.node(NODE.value());
    context.check(
        node.output("docker", "info", "--format", "{{.Swarm.LocalNodeState}}").contains("inactive"),
        "the wiped node joined the swarm");
    context.check(!node.run("findmnt", "/opt/docker").ok(), "the wiped node mounted the volume");
    CommandResult admitResult = pi1.run("pcctl", "node", "admit", NODE.value(), "--yes");
    context.check(
        !admitResult.ok() && admitResult.err().contains("pcctl node replace " + NODE),
        "`node admit` admitted the wiped node or did not suggest `node replace`: "
            + admitResult.err());
    context.log("the wiped node " + NODE + " was rejected and listed as pending");
    context.check(
        replacement.replace().stream()
            .anyMatch(approval ->
                approval.subject().kind() == PlanSubject.Kind.VOLUME
                    && approval.impact() == Impact.DESTRUCTIVE),
        "the old brick was replaced without an approval");
    String content = node.output("cat", "/opt/docker/services/wiped").strip();
    context.check(content.equals("kept"), "data written before the wipe was lost: " + content);
  }
}
