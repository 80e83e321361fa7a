package org.personalcontainers.lab.drill.node;

import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.VolumeCacheCheck;

/**
 * Cuts the power of all nodes at once, five times, while two writers run. Every acknowledged write
 * must survive.
 */
public final class PowerCutDrill implements Drill {
  private static final int CUTS = 5;

  @Override
  public String name() {
    return "power-cut";
  }

  @Override
  public String description() {
    return "cut the power of all nodes at once during writes, " + CUTS + " times";
  }

  @Override
  public void run(DrillContext context) {
    int cuts = context.fullOrShort(CUTS, 2);
    for (int cut = 1; cut <= cuts; cut++) {
      CounterWriter fileWriter = CounterWriter.ofFiles(context.node("pi2"));
      CounterWriter specWriter = CounterWriter.ofSpec(context.node("pi1"));
      fileWriter.awaitWrites();
      specWriter.awaitWrites();
      ClusterEvent lastEvent = context.events(0).events().getLast();
      context.lab().kill(context.names());
      fileWriter.stop();
      specWriter.stop();
      bootAll(context, "power cut " + cut + " of " + cuts);
      context.log("  " + fileWriter.assertNoneLost() + "; " + specWriter.assertNoneLost());
      context.check(
          context.events(0).events().contains(lastEvent), "an event was lost: " + lastEvent);
      VolumeCacheCheck.run(context, context.node("pi2"), context.node("pi3"));
    }
  }

  private static void bootAll(DrillContext context, String description) {
    long startNanos = System.nanoTime();
    context.boot(context.names());
    context.awaitHealthy(startNanos, description);
  }
}
