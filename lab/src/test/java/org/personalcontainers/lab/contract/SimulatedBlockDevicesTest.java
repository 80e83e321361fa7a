package org.personalcontainers.lab.contract;

/** Runs the block device contract against the simulator. */
class SimulatedBlockDevicesTest extends BlockDevicesContract {
  private final SimulatedNodes nodes = new SimulatedNodes();

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  @Override
  boolean canWrite(NodePorts node) {
    return nodes.blockImages().writers(VOLUME).contains(node.name());
  }

  @Override
  void fill(NodePorts node, long bytes) {
    nodes.blockImages().fill(VOLUME, bytes);
  }

  @Override
  void damageImage(NodePorts node) {
    nodes.blockImages().setDamaged(VOLUME, true);
  }

  @Override
  void flushFence(NodePorts node) {
    nodes.machine(node).flushFence();
  }
}
