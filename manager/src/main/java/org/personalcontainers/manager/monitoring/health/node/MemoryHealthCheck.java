package org.personalcontainers.manager.monitoring.health.node;

import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.MachineHealth.Memory;
import org.personalcontainers.core.health.MachineHealth.OomKills;
import org.personalcontainers.core.health.MachineHealth.OomVictim;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports nodes that are short of memory, and processes that the kernel killed for it. */
public final class MemoryHealthCheck implements HealthCheck {
  private static final int LOW_PERCENT = 5;
  private static final int RESOLVED_PERCENT = 8;

  /**
   * Stalls count only below this share of available memory, because heavy disk I/O and containers
   * at their own limit also cause them.
   */
  private static final int LOW_WITH_STALLS_PERCENT = 15;

  private static final int STALLED_PERCENT = 10;
  private static final String REDUCE_USAGE =
      "Stop, limit or move the services that use the most memory. To list them, run: pcctl top";

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (NodeName node : input.nodes().keySet()) {
      input
          .machine(node)
          .ifPresent(machine -> {
            boolean open = input.isOpen(FindingCode.MEMORY_PRESSURE, EventSubject.node(node));
            checkPressure(node, machine.memory(), open, findings);
            machine.oomKills().ifPresent(kills -> addKills(node, kills, findings));
          });
    }
  }

  private static void checkPressure(
      NodeName node, Memory memory, boolean open, FindingCollector findings) {
    int stalled = memory.stalledPercent().orElse(0);
    boolean stalls = stalled >= STALLED_PERCENT;
    int limit = stalls ? LOW_WITH_STALLS_PERCENT : open ? RESOLVED_PERCENT : LOW_PERCENT;
    if (100 * memory.availableBytes() < limit * memory.totalBytes()) {
      findings.warning(
          FindingCode.MEMORY_PRESSURE,
          EventSubject.node(node),
          "%s has only %s of %s of memory available.%s The kernel may kill processes."
              .formatted(
                  node,
                  ByteSizes.format(memory.availableBytes()),
                  ByteSizes.format(memory.totalBytes()),
                  stalls ? " Its processes wait for memory " + stalled + "% of the time." : ""),
          REDUCE_USAGE);
    }
  }

  private static void addKills(NodeName node, OomKills kills, FindingCollector findings) {
    boolean atLimit = kills.last().filter(OomVictim::atLimit).isPresent();
    String victim =
        kills
            .last()
            .map(last ->
                " %s was \"%s\", because %s."
                    .formatted(
                        kills.count() == 1 ? "It" : "The last one",
                        last.process(),
                        atLimit
                            ? "its container or unit reached its memory limit"
                            : "the node had no memory left"))
            .orElse("");
    findings.warning(
        FindingCode.OOM_KILL,
        EventSubject.node(node),
        "The kernel's OOM killer ended %s on %s.%s"
            .formatted(
                kills.count() == 1 ? "a process" : kills.count() + " processes", node, victim),
        atLimit
            ? "Raise deploy.resources.limits.memory of that service, and deploy its stack again."
            : REDUCE_USAGE);
  }
}
