package org.personalcontainers.lab.drill.node;

import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.RealNode;

/** Reboots every node cleanly, one at a time. */
public final class RebootDrill implements Drill {
  @Override
  public String name() {
    return "reboot";
  }

  @Override
  public String description() {
    return "reboot every node, one at a time";
  }

  @Override
  public void run(DrillContext context) {
    for (RealNode node : context.nodes()) {
      CounterWriter specWriter =
          CounterWriter.ofSpec(new ManagerProbe(context).others(node).getFirst());
      specWriter.awaitWrites();
      long startNanos = System.nanoTime();
      context.shutDown(node);
      context.boot(node.name());
      specWriter.awaitWrites();
      specWriter.stop();
      context.awaitHealthy(startNanos, "rebooted " + node);
      context.log("  " + specWriter.assertNoneLost());
    }
  }
}
