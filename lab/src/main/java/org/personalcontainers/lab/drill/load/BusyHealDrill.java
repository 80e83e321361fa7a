package org.personalcontainers.lab.drill.load;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.ManagerProbe;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Applies the load of {@link BusyHourDrill} for five minutes while files are healed. No mount may
 * be replaced. Elections and failed commands are reported.
 */
public final class BusyHealDrill implements Drill {
  private static final Duration DURATION = Duration.ofMinutes(5);
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(3);
  private static final String DIRECTORY = "/opt/docker/services/drill-heal";

  /** Gluster's index has one entry for each file that needs healing, and one of its own. */
  private static final String COUNT_PENDING =
      "find /gluster/volumes/docker/*/.glusterfs/indices/xattrop -type f ! -name 'xattrop-*' | wc"
          + " -l";

  private static final List<String> COMMANDS =
      List.of("node ls", "volume ls", "stack ls", "node label pi1 drill=%d --yes --no-wait");

  @Override
  public String name() {
    return "busy-heal";
  }

  @Override
  public String description() {
    return "keep all CPUs and disks busy for 5 minutes during a heal; no mount may be replaced";
  }

  @Override
  public void run(DrillContext context) {
    List<RealNode> nodes = context.nodes();
    RealNode writer = nodes.getFirst();
    List<String> mounts = mounts(nodes);
    long term = ManagerProbe.fence(writer).term();
    try {
      nodes.forEach(BusyHourDrill::startLoad);
      String script = causeHeals(nodes.get(2));
      writer.output("sh", "-c", "printf %s \"$1\" > /run/drill-heal", "sh", script);
      BusyHourDrill.start(writer, "drill-heal", "exec sh /run/drill-heal");
      runCommands(context, writer);
    } finally {
      writer.run("systemctl", "stop", "drill-heal");
      writer.run("nft", "delete", "table", "ip", "drill");
      nodes.forEach(BusyHourDrill::stopLoad);
    }
    context.awaitHealthy(System.nanoTime(), "after the load");
    context.log("elections: " + (ManagerProbe.fence(writer).term() - term) + " (target at most 1)");
    List<String> after = mounts(nodes);
    context.check(after.equals(mounts), "a mount was replaced: " + mounts + " became " + after);
    context.log("no mount was replaced");
    writer.output("rm", "-r", DIRECTORY);
  }

  /** Writes files that one brick misses, and starts again when they are almost healed. */
  private static String causeHeals(RealNode brickNode) {
    return """
    mkdir -p %1$s
    while :; do
      nft 'table ip drill { chain output { type filter hook output priority 0;
        ip daddr %2$s tcp dport 24009-24135 reject with tcp reset; }; }'
      head -c 40M /dev/urandom | split -b 128K - %1$s/
      nft delete table ip drill
      until [ "$(%3$s)" -lt 20 ]; do sleep 1; done
    done
    """
        .formatted(DIRECTORY, brickNode.address(), COUNT_PENDING);
  }

  /** Identifies each node's mount by its mount ID and the PID of its client. */
  private static List<String> mounts(List<RealNode> nodes) {
    String script = "echo $(findmnt -no ID /opt/docker) $(pgrep -f '[g]lusterfs .*/opt/docker$')";
    return nodes.stream().map(node -> node + " " + node.shell(script).strip()).toList();
  }

  /** Runs pcctl on each node in turn until the time is up. */
  private static void runCommands(DrillContext context, RealNode writer) {
    List<RealNode> nodes = context.nodes();
    Duration duration = context.fullOrShort(DURATION, Duration.ofMinutes(2));
    long startNanos = System.nanoTime();
    int count = 0;
    int failed = 0;
    int duringHeal = 0;
    while (DrillContext.secondsSince(startNanos) < duration.toSeconds()) {
      RealNode node = nodes.get(count % nodes.size());
      String command = "pcctl " + COMMANDS.get(count % COMMANDS.size()).formatted(count);
      CommandResult result = node.runWithin(COMMAND_TIMEOUT, command.split(" ", -1));
      count++;
      if (!result.ok()) {
        failed++;
        context.log("  " + command + " failed on " + node + ": " + result.errorSummary());
      }
      duringHeal += writer.shell(COUNT_PENDING).strip().equals("0") ? 0 : 1;
      context.sleep(Duration.ofSeconds(1));
    }
    context.log(
        "failed pcctl commands: %d of %d (target 0); %d ran while heals were pending"
            .formatted(failed, count, duringHeal));
    context.check(duringHeal > 0, "no heal was pending during the load");
  }
}
