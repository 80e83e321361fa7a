package org.personalcontainers.lab.contract;

import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.core.volume.PeerId;

/** Runs the Gluster contract against the simulator. */
class SimulatedGlusterTest extends GlusterContract {
  private final SimulatedNodes nodes = new SimulatedNodes();

  @Override
  ContractNodes nodes() {
    return nodes;
  }

  @Override
  void emptyBrick(NodePorts node) {
    nodes.emptyBrick(node);
  }

  @Override
  boolean isMountResponsive(NodePorts node) {
    return require(awaitKnown(node.host()::mounts), MOUNT_POINT).health()
        == MountStatus.Health.RESPONSIVE;
  }

  @Override
  void killBrick(NodePorts node) {
    nodes.killBrick(node);
  }

  @Override
  void killSelfHealDaemon(NodePorts node) {
    nodes.killSelfHealDaemon(node);
  }

  @Override
  void deleteClientVolfiles(NodePorts node) {
    nodes.deleteClientVolfiles(node);
  }

  @Override
  void interruptHandshake(NodePorts node, PeerId peer) {
    nodes.interruptHandshake(node, peer);
  }
}
