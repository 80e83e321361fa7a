package org.personalcontainers.lab.sim;

import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.NodeName;

/** One machine with its simulated agent and manager. The manager is active only on Raft members. */
final class SimNode {
  private final SimulationContext context;
  private final NodeName name;
  private final SimAgent agent;
  private final SimManager manager;
  private NodeDisk disk = NodeDisk.EMPTY;
  private Power power = Power.ON;
  private long incarnation;

  enum Power {
    ON,
    OFF
  }

  SimNode(SimulationContext context, NodeName name, NodeExecutor executor) {
    this.context = context;
    this.name = name;
    this.agent = new SimAgent(context, this, executor);
    this.manager = new SimManager(context, this);
  }

  NodeName name() {
    return name;
  }

  SimAgent agent() {
    return agent;
  }

  SimManager manager() {
    return manager;
  }

  NodeDisk disk() {
    return disk;
  }

  /** The state is durable when this method returns. */
  void write(NodeDisk newer) {
    disk = newer;
  }

  /** A node that has no cluster joins the one that invites it. */
  void joinCluster(ClusterId id) {
    if (isOn() && disk.cluster().isEmpty()) {
      write(disk.withCluster(id));
    }
  }

  boolean isOn() {
    return power == Power.ON;
  }

  boolean isManagerResponsive() {
    return isOn() && manager.isResponsive();
  }

  void start() {
    power = Power.ON;
    manager.start();
  }

  /** Stops all processes. The disk contents are kept. */
  void stop() {
    power = Power.OFF;
    incarnation++;
    agent.reset();
    manager.kill();
  }

  /** Drops the message if the machine is off. */
  void receive(Runnable arrival) {
    if (isOn()) {
      arrival.run();
    }
  }

  /** Runs the action later, unless the power fails first. */
  void later(long delay, Runnable action) {
    long expectedIncarnation = incarnation;
    context
        .timeline()
        .after(
            delay,
            () -> {
              if (incarnation == expectedIncarnation) {
                action.run();
              }
            });
  }
}
