package org.personalcontainers.lab.drill.load;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealNode;

/**
 * Keeps the CPU and disk of every node busy for an hour. The short heartbeat must not make swarm
 * mark a slow node as down.
 */
public final class BusyHourDrill implements Drill {
  private static final Duration HOUR = Duration.ofHours(1);

  private static final String COMPUTE = "while :; do :; done";
  private static final String WRITE =
      "while :; do dd if=/dev/zero of=/root/drill-load bs=256K count=256 conv=notrunc oflag=dsync"
          + " 2> /dev/null; done";

  /** Records swarm's node events on every manager, because one manager can miss events. */
  private static final String WATCH =
      "exec docker events --filter type=node --format '{{json .Actor.Attributes}}'"
          + " > /run/drill-events";

  private static final List<String> UNITS = List.of("drill-compute", "drill-write", "drill-watch");

  @Override
  public String name() {
    return "busy-hour";
  }

  @Override
  public String description() {
    return "keep all CPUs and disks busy for an hour; swarm must not mark any node as down";
  }

  @Override
  public void run(DrillContext context) {
    List<RealNode> nodes = context.nodes();
    try {
      nodes.forEach(BusyHourDrill::startLoad);
      Await.elapse(context.fullOrShort(HOUR, Duration.ofMinutes(2)));
      nodes.forEach(node -> verify(context, node));
    } finally {
      nodes.forEach(BusyHourDrill::stopLoad);
    }
    context.awaitHealthy(System.nanoTime(), "after the load");
  }

  static void startLoad(RealNode node) {
    start(node, "drill-watch", WATCH);
    start(node, "drill-compute", COMPUTE);
    start(node, "drill-write", WRITE);
  }

  static void start(RealNode node, String unit, String script) {
    node.output("systemd-run", "-q", "--collect", "--unit", unit, "sh", "-c", script);
  }

  static void verify(DrillContext context, RealNode node) {
    UNITS.forEach(unit -> node.output("systemctl", "is-active", unit));
    long downEvents = countEvents(node, "\"state.new\":\"down\"");
    context.log(
        node
            + " saw "
            + downEvents
            + " nodes down, "
            + countEvents(node, "\"state.new\":\"unknown\"")
            + " unknown, "
            + countEvents(node, "\"leader.new\":\"true\"")
            + " leader changes");
    context.check(downEvents == 0, node + " reports that swarm marked a busy node as down");
  }

  private static long countEvents(RealNode node, String pattern) {
    return node.output("cat", "/run/drill-events")
        .lines()
        .filter(line -> line.contains(pattern))
        .count();
  }

  static void stopLoad(RealNode node) {
    UNITS.forEach(unit -> node.run("systemctl", "stop", unit));
    node.run("rm", "-f", "/root/drill-load");
  }
}
