package org.personalcontainers.lab.drill.bootstrap;

import java.util.List;
import java.util.function.Supplier;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/** The component that is killed during a bootstrap. */
enum BootstrapFault {
  COMMAND("pcctl", "pgrep -o -f 'cluster bootstrap --yes'"),
  MANAGER("the manager", "systemctl show -P MainPID personal-containers-manager.service"),
  AGENT("the agent", "systemctl show -P MainPID personal-containers-agent.service"),
  POWER("the power", "");

  private final String description;
  private final String pidCommand;

  BootstrapFault(String description, String pidCommand) {
    this.description = description;
    this.pidCommand = pidCommand;
  }

  String description() {
    return description;
  }

  /**
   * Returns the node to inject the fault on: the node that executes the step, or the one that runs
   * the bootstrap.
   */
  String node(String bootstrapNode, BootstrapFaultPoint point) {
    return switch (this) {
      case COMMAND -> bootstrapNode;
      case MANAGER -> point.isJoin() ? point.node() : bootstrapNode;
      case AGENT, POWER -> point.node();
    };
  }

  /** A joining manager is not running before the fault point, so its PID is looked up later. */
  Supplier<BootstrapFault> prepare(DrillContext context, RealNode node, BootstrapFaultPoint point) {
    return this == MANAGER && point.isJoin()
        ? () -> prepare(context, node).get()
        : prepare(context, node);
  }

  /**
   * Looks up the PID in advance, so that the injection itself is immediate. The supplier returns
   * the fault that was injected.
   */
  private Supplier<BootstrapFault> prepare(DrillContext context, RealNode node) {
    if (this == POWER) {
      return () -> {
        context.lab().kill(List.of(node.name()));
        return this;
      };
    }
    String pid = node.run("sh", "-c", pidCommand).text();
    if (pid.isEmpty() || pid.equals("0")) {
      throw new LabException(description + " is not running on " + node);
    }
    return () -> node.run("kill", "-KILL", pid).ok() ? this : injectFallback(context, node);
  }

  private BootstrapFault injectFallback(DrillContext context, RealNode node) {
    BootstrapFault other = fallback();
    context.log(
        "  " + description + " had already exited; killing " + other.description + " instead");
    return other.prepare(context, node).get();
  }

  /**
   * Returns the fault to inject if the process has already exited. Only pcctl exits after the last
   * step; a daemon never does.
   */
  BootstrapFault fallback() {
    if (this != COMMAND) {
      throw new LabException(description + " exited before it was killed; check its log");
    }
    return MANAGER;
  }
}
