package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/**
 * Removes a running node that does not cooperate. The other nodes must lock it out, and it must be
 * able to join again with a new system disk.
 */
public final class RemovedNodeDrill implements Drill {
  private static final NodeName NODE = new NodeName("pi4");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Override
  public String name() {
    return "removed-node";
  }

  @Override
  public String description() {
    return "remove a running fourth node; it must be locked out and its name must be reusable";
  }

  @Override
  public void run(DrillContext context) {
    context.ensureFourthNode();
    RealNode removed = context.node(NODE.value());
    List<RealNode> others =
        context.nodes().stream().filter(node -> !node.name().equals(NODE)).toList();
    remove(context, removed, others);
    long startNanos = System.nanoTime();
    context.lab().wipe(NODE);
    new LabBootstrapper(context.lab()).writeJoinFiles();
    context.awaitHealthy(startNanos, NODE + " rejoined with a new system disk");
  }

  private static void remove(DrillContext context, RealNode removed, List<RealNode> others) {
    long startNanos = System.nanoTime();
    others.getFirst().output("pcctl", "node", "rm", NODE.value(), "--yes");
    context.await(
        TIMEOUT,
        "the other nodes to drop the removed node",
        () -> others.stream().noneMatch(node -> references(node, removed)));
    context.await(
        TIMEOUT, "the removed node to lose access to the volume", () -> !canRead(removed));
    context.log(
        "  %s was locked out after %.1f s".formatted(NODE, DrillContext.secondsSince(startNanos)));
  }

  /**
   * Returns true if the node's swarm, firewall, hosts file or volume still mentions the removed
   * node.
   */
  private static boolean references(RealNode node, RealNode removed) {
    String script =
        "{ docker node ls; nft list table inet personal_containers; cat /etc/hosts;"
            + " gluster --mode=script volume info; } 2> /dev/null | grep -qwF -e \"$1\" -e \"$2\"";
    return node.run("sh", "-c", script, "sh", removed.name().value(), removed.address()).ok();
  }

  private static boolean canRead(RealNode removed) {
    return removed.run("timeout", "5", "ls", "/opt/docker/config").ok();
  }
}
