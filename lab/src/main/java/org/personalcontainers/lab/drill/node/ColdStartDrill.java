package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.ClusterResourceIds;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/**
 * Cuts the power of all nodes and delays one component for a minute. An unreachable resource must
 * not be treated as absent and created again.
 */
public final class ColdStartDrill implements Drill {
  private static final Duration DELAY = Duration.ofSeconds(60);
  private static final NodeName FIRST = new NodeName("pi1");
  private static final NodeName LAST = new NodeName("pi3");

  @Override
  public String name() {
    return "cold-start";
  }

  @Override
  public String description() {
    return "boot the cluster without the swarm leader, with a single node, and without glusterd";
  }

  @Override
  public void run(DrillContext context) {
    ClusterResourceIds before = ClusterResourceIds.of(context.node("pi1"));
    withoutSwarmLeader(context, before);
    withSingleNode(context, before);
    withoutGlusterd(context, before);
  }

  private static void withoutSwarmLeader(DrillContext context, ClusterResourceIds before) {
    NodeName leader =
        new NodeName(context.anyRunningNode().shell(DrillContext.SWARM_LEADER).strip());
    List<NodeName> others = context.names().stream().filter(node -> !node.equals(leader)).toList();
    context.lab().kill(context.names());
    context.boot(others);
    context.sleep(DELAY);
    new ManagerProbe(context)
        .nodes()
        .forEach(node -> ClusterResourceIds.of(node).assertSubsetOf(before));
    context.boot(leader);
    verifyRecovery(context, before, "swarm leader " + leader + " booted a minute late");
  }

  private static void withSingleNode(DrillContext context, ClusterResourceIds before) {
    context.lab().kill(context.names());
    context.boot(LAST);
    RealNode alone = context.node(LAST.value());
    context.sleep(DELAY);
    String state = alone.output("docker", "info", "--format", "{{.Swarm.LocalNodeState}}");
    context.check(!state.strip().equals("inactive"), alone + " left the swarm while it was alone");
    context.boot(context.names().stream().filter(node -> !node.equals(LAST)).toList());
    verifyRecovery(context, before, LAST + " was alone for a minute");
  }

  private static void withoutGlusterd(DrillContext context, ClusterResourceIds before) {
    RealNode node = context.node(FIRST.value());
    node.output("systemctl", "mask", "glusterd.service");
    node.output("sync");
    context.lab().kill(context.names());
    context.boot(context.names());
    context.sleep(DELAY);
    context.check(
        node.run("mountpoint", "-q", "/opt/docker").ok(),
        node + " did not mount the volume from the other nodes while its glusterd was down");
    node.output("systemctl", "unmask", "glusterd.service");
    verifyRecovery(context, before, FIRST + " had no glusterd for a minute");
  }

  private static void verifyRecovery(
      DrillContext context, ClusterResourceIds before, String description) {
    context.awaitHealthy(System.nanoTime(), description);
    new ManagerProbe(context)
        .nodes()
        .forEach(node -> ClusterResourceIds.of(node).assertUnchanged(before));
  }
}
