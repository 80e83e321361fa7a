package org.personalcontainers.manager.monitoring.health.node;

import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.MachineHealth;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;

/** Reports a weak power supply and an overheated CPU. */
public final class RaspberryPiHealthCheck implements HealthCheck {
  /** From this temperature, the firmware of every model reduces the CPU's frequency. */
  private static final int THROTTLING_CELSIUS = 80;

  /** A throttled CPU cools to just below the limit, and then heats up again. */
  private static final int RESOLVED_CELSIUS = 77;

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    for (NodeName node : input.nodes().keySet()) {
      input
          .machine(node)
          .flatMap(MachineHealth::raspberryPi)
          .ifPresent(pi -> check(input, node, pi, findings));
    }
  }

  private static void check(
      HealthInput input, NodeName node, MachineHealth.RaspberryPi pi, FindingCollector findings) {
    EventSubject subject = EventSubject.node(node);
    if (pi.underVoltage()) {
      findings.warning(
          FindingCode.UNDER_VOLTAGE,
          subject,
          "The supply voltage of %s dropped too low. This slows its CPU and can corrupt its disks."
              .formatted(node),
          "Use the official power supply, and connect USB disks through a powered hub.");
    }
    int celsius = pi.cpuCelsius().orElse(0);
    boolean open = input.isOpen(FindingCode.CPU_THROTTLED, subject);
    if (celsius >= (open ? RESOLVED_CELSIUS : THROTTLING_CELSIUS)) {
      findings.warning(
          FindingCode.CPU_THROTTLED,
          subject,
          "The CPU of %s is at %d degrees Celsius. The firmware slows it down from %d degrees."
              .formatted(node, celsius, THROTTLING_CELSIUS),
          "Add a fan or a heat sink, or reduce the load. To see the load, run: pcctl top");
    }
  }
}
