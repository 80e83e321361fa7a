package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Restores an old system disk image on the only manager, so that only the agents have newer state.
 * The manager must not reconcile until the operator runs {@code pcctl cluster recover}.
 */
public final class SingleManagerDrill implements Drill {
  private static final NodeName MANAGER = new NodeName("pi1");
  private static final Duration DETECTION_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration OBSERVATION_TIME = Duration.ofSeconds(30);

  @Override
  public String name() {
    return "only-manager";
  }

  @Override
  public String description() {
    return "restore an old system disk image on the only manager of a two-node cluster";
  }

  @Override
  public int nodes() {
    return 2;
  }

  @Override
  public void run(DrillContext context) {
    RealNode manager = context.node(MANAGER.value());
    label(manager, "old");
    context.awaitHealthy(System.nanoTime(), "before the snapshot of " + MANAGER);
    context.lab().snapshot(MANAGER);
    label(manager, "new");
    long startNanos = System.nanoTime();
    context.lab().rewind(MANAGER);
    context.await(
        DETECTION_TIMEOUT,
        "the manager to report the disk rollback",
        () -> reportsRollback(manager));
    context.log("  reported after %.1f s".formatted(DrillContext.secondsSince(startNanos)));
    double dispatched = ManagerProbe.metric(manager, "steps_dispatched_total");
    context.sleep(OBSERVATION_TIME);
    context.check(
        ManagerProbe.metric(manager, "steps_dispatched_total") == dispatched
            && reportsRollback(manager),
        "the manager dispatched steps from the old spec");
    CommandResult recovered = manager.run("pcctl", "cluster", "recover", "--yes");
    context.check(recovered.ok(), "pcctl cluster recover failed: " + recovered);
    context.awaitHealthy(startNanos, "old system disk restored on the only manager and recovered");
    context.check(age(manager).equals("old"), "the cluster did not resume from the old spec");
    label(manager, "newest");
    context.awaitHealthy(System.nanoTime(), "label changed");
    context.check(
        age(manager).equals("newest"), "a spec change was not applied after the recovery");
    Fence fence = ManagerProbe.fence(context.node("pi2"));
    context.check(fence.epoch() == 2, "pi2 has fence " + fence + ", which is not in the new epoch");
  }

  private static void label(RealNode manager, String age) {
    manager.output("pcctl", "node", "label", "pi1", "age=" + age, "--yes");
  }

  private static boolean reportsRollback(RealNode manager) {
    return manager.run("pcctl", "cluster", "status").err().contains("pcctl cluster recover");
  }

  private static String age(RealNode manager) {
    String format = "{{.Spec.Labels.age}}";
    return manager.output("docker", "node", "inspect", "pi1", "--format", format).strip();
  }
}
