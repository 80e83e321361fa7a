package org.personalcontainers.lab.contract;

import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.lab.sim.world.BlockImages;
import org.personalcontainers.lab.sim.world.EffectListener;
import org.personalcontainers.lab.sim.world.Machine;
import org.personalcontainers.lab.sim.world.World;

/** Provides in-memory nodes that run on simulated time. */
final class SimulatedNodes implements ContractNodes {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final World world = new World(EffectListener.NONE);

  @Override
  public List<NodePorts> fresh(int count) {
    List<NodePorts> nodes = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      Machine machine =
          world.add(new NodeName("pi" + number), new IpAddress("192.168.77." + (10 + number)));
      nodes.add(
          new NodePorts(
              machine.name(),
              machine.address(),
              machine.docker(),
              machine.gluster(),
              machine.host()));
    }
    return nodes;
  }

  /** Simulated disks need no sync. */
  @Override
  public void sync(NodePorts node) {}

  Machine machine(NodePorts node) {
    return world.machine(node.name());
  }

  BlockImages blockImages() {
    return world.blockImages();
  }

  void interruptSwarmInit(NodePorts node) {
    world.machine(node.name()).manually().interruptSwarmInit();
  }

  void emptyBrick(NodePorts node) {
    world.machine(node.name()).manually().emptyBricks();
  }

  void killBrick(NodePorts node) {
    world.machine(node.name()).crashBricks();
  }

  void killSelfHealDaemon(NodePorts node) {
    world.machine(node.name()).manually().killSelfHealDaemon();
  }

  void deleteClientVolfiles(NodePorts node) {
    world.machine(node.name()).manually().deleteClientVolfiles();
  }

  /** The simulator has no individual rules, so this removes the whole firewall. */
  void removeFirewall(NodePorts node) {
    world.machine(node.name()).manually().removeFirewall();
  }

  void interruptHandshake(NodePorts node, PeerId peer) {
    world.machine(node.name()).manually().interruptHandshake(peer);
  }

  @Override
  public void powerOff(NodePorts node) {
    world.machine(node.name()).powerOff();
  }

  @Override
  public void boot(NodePorts node) {
    world.machine(node.name()).boot();
  }

  @Override
  public void bootWithoutDisk(NodePorts node) {
    world.machine(node.name()).detachBrickDisk();
    boot(node);
  }

  @Override
  public void attachDisk(NodePorts node) {
    world.machine(node.name()).attachBrickDisk();
  }

  @Override
  public void eventually(Duration timeout, BooleanSupplier condition) {
    Duration deadline = world.now().plus(timeout);
    while (!condition.getAsBoolean()) {
      if (world.now().compareTo(deadline) >= 0) {
        fail("condition not met within " + timeout + " of simulated time");
      }
      world.advance(POLL_INTERVAL);
    }
  }
}
