package org.personalcontainers.lab.drill.storage;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.RealNode;

/**
 * Mounts a brick disk a minute late. Nothing may be created in the empty mount point in the
 * meantime.
 */
public final class LateDiskDrill implements Drill {
  private static final NodeName NODE = new NodeName("pi2");
  private static final Duration DELAY = Duration.ofSeconds(60);

  @Override
  public String name() {
    return "late-disk";
  }

  @Override
  public String description() {
    return "boot a node and attach its brick disk a minute later";
  }

  @Override
  public void run(DrillContext context) {
    context.lab().kill(List.of(NODE));
    context.lab().boot(NODE, BrickDiskState.DETACHED);
    long booted = System.nanoTime();
    RealNode node = context.node(NODE.value());
    context.await(
        DELAY.plusSeconds(10),
        "a minute to pass",
        () -> {
          String entries = node.output("ls", "-A", "/gluster");
          context.check(
              entries.isEmpty(),
              "files were created in the empty mount point on " + node + ": " + entries);
          return DrillContext.secondsSince(booted) > DELAY.toSeconds();
        });
    context.lab().attach(NODE);
    context.awaitHealthy(System.nanoTime(), "disk attached after " + DELAY.toSeconds() + " s");
  }
}
