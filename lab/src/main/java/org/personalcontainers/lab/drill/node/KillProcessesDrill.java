package org.personalcontainers.lab.drill.node;

import java.time.Duration;
import org.personalcontainers.lab.drill.harness.CounterWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.drill.harness.TargetProcess;
import org.personalcontainers.lab.real.RealNode;

/** Sends SIGKILL to each process that a node depends on, one at a time. */
public final class KillProcessesDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int REPETITIONS = 6;

  /**
   * A service that mounts the volume. It uses a single-file image, because no registry is
   * reachable.
   */
  static final String READER =
      """
      set -e
      tar -C / -c usr/bin/busybox | docker import - drill/reader:1 > /dev/null
      docker service create -q --name reader --constraint "node.hostname==$(hostname)" \
          --restart-delay 0s --mount type=bind,source=/opt/docker,target=/data \
          --no-resolve-image drill/reader:1 /usr/bin/busybox sleep 1d > /dev/null
      """;

  private static final String READ =
      "docker exec $(docker ps -q -f name=reader) /usr/bin/busybox ls /data/config";

  @Override
  public String name() {
    return "kill-processes";
  }

  @Override
  public String description() {
    return "kill -9 the agent, manager, dockerd, glusterd, a brick, the self-heal daemon and the"
        + " FUSE client";
  }

  @Override
  public void run(DrillContext context) {
    RealNode node = context.node("pi2");
    node.shell(READER);
    for (TargetProcess victim : TargetProcess.values()) {
      killDuringWrites(context, node, victim);
      context.await(TIMEOUT, "a container on " + node + " to read the volume", () -> canRead(node));
    }
    killDuringWrites(context, new ManagerProbe(context).leader(), TargetProcess.MANAGER);
    for (TargetProcess victim : TargetProcess.DAEMONS) {
      killRepeatedly(context, node, victim);
    }
  }

  private static boolean canRead(RealNode node) {
    return node.run("sh", "-c", READ).ok();
  }

  /**
   * A writer on another node changes the spec until the kill and then stops, so that later writes
   * cannot hide a loss.
   */
  private static void killDuringWrites(DrillContext context, RealNode node, TargetProcess victim) {
    CounterWriter specWriter =
        CounterWriter.ofSpec(new ManagerProbe(context).others(node).getFirst());
    specWriter.awaitWrites();
    long startNanos = System.nanoTime();
    String oldPid = kill(context, node, victim);
    specWriter.stop();
    awaitRestart(context, node, victim, oldPid);
    context.awaitHealthy(startNanos, "killed " + victim.description() + " on " + node);
    context.log("  " + specWriter.assertNoneLost());
  }

  /** By default, systemd stops restarting a unit that exits too often. */
  private static void killRepeatedly(DrillContext context, RealNode node, TargetProcess victim) {
    long startNanos = System.nanoTime();
    for (int attempt = 0; attempt < REPETITIONS; attempt++) {
      awaitRestart(context, node, victim, kill(context, node, victim));
    }
    context.awaitHealthy(
        startNanos,
        "killed " + victim.description() + " on " + node + ", " + REPETITIONS + " times");
  }

  public static String kill(DrillContext context, RealNode node, TargetProcess victim) {
    String oldPid = victim.pidOn(node);
    context.check(victim.isRunningOn(node), victim.description() + " is not running on " + node);
    node.output("kill", "-KILL", oldPid);
    return oldPid;
  }

  public static void awaitRestart(
      DrillContext context, RealNode node, TargetProcess victim, String oldPid) {
    context.await(
        TIMEOUT,
        victim.description() + " to restart on " + node,
        () -> victim.isRunningOn(node, oldPid));
  }
}
