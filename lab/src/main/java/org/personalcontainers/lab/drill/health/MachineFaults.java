package org.personalcontainers.lab.drill.health;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/** The faults of a node's disks. */
final class MachineFaults {
  static final List<HealthFault> ALL =
      List.of(
          new FullDisk("brick-disk-full", "/gluster", "The brick disk"),
          new FullDisk("system-disk-full", "/var", "The system disk"));

  private MachineFaults() {}

  /** Fills a disk of the last node, and asks that node. */
  private record FullDisk(String name, String directory, String phrase) implements HealthFault {
    @Override
    public Expectation inject(DrillContext context) {
      RealNode node = context.nodes().getLast();
      context.lab().fill(node.name(), directory);
      return new Expectation(FindingCode.DISK_FULL, EventSubject.node(node.name()), node, phrase);
    }

    @Override
    public void repair(DrillContext context, Optional<Finding> finding) {
      context.nodes().getLast().output("rm", "-f", directory + "/lab-fill");
    }
  }
}
