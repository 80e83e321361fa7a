package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.ClusterResourceIds;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.VolumeCacheCheck;

/**
 * Disconnects one node for a minute. The other nodes must keep working, and the node must recover
 * without manual action.
 */
public final class NodePartitionDrill implements Drill {
  private static final NodeName NODE = new NodeName("pi3");
  private static final Duration PARTITION_TIME = Duration.ofSeconds(60);

  @Override
  public String name() {
    return "cut";
  }

  @Override
  public String description() {
    return "disconnect one node for a minute while writing to the others";
  }

  @Override
  public void run(DrillContext context) {
    ClusterResourceIds before = ClusterResourceIds.of(context.node("pi1"));
    context.lab().disconnect(NODE);
    CounterWriter fileWriter = CounterWriter.ofFiles(context.node("pi2"));
    CounterWriter specWriter = CounterWriter.ofSpec(context.node("pi1"));
    try {
      context.sleep(PARTITION_TIME);
      fileWriter.awaitWrites();
      specWriter.awaitWrites();
      checkSwarmConnectionsAreClosed(context);
    } finally {
      fileWriter.stop();
      specWriter.stop();
      context.lab().reconnect(NODE);
    }
    long startNanos = System.nanoTime();
    context.awaitHealthy(startNanos, "reconnected after " + PARTITION_TIME.toSeconds() + " s");
    context.log("  " + fileWriter.assertNoneLost() + "; " + specWriter.assertNoneLost());
    ClusterResourceIds.of(context.node(NODE.value())).assertUnchanged(before);
    VolumeCacheCheck.run(context, context.node("pi2"), context.node(NODE.value()));
  }

  /** A connection that still retransmits would keep the node out of the swarm after it returns. */
  private static void checkSwarmConnectionsAreClosed(DrillContext context) {
    String connections =
        context.node(NODE.value()).output("ss", "-Htno", "state", "established", "dport = :2377");
    context.check(
        connections.lines().noneMatch(line -> line.matches(".*timer:\\(on,.*,([89]|\\d\\d)\\).*")),
        NODE + " has stalled swarm connections:\n" + connections);
  }
}
