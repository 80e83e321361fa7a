package org.personalcontainers.lab.real;

import java.nio.file.Path;
import java.util.List;

/**
 * Simulates a power cut: disconnects the network, shuts down the disks, then kills the processes.
 */
record PowerCut(LabNetwork network) {
  void apply(List<RealNode> nodes) {
    List<Path> disks = nodes.stream().flatMap(node -> node.mountedDisks().stream()).toList();
    Parallel.forEach(nodes, network::unplug);
    Ext4Shutdown.shutDownAll(disks);
    Parallel.forEach(nodes, RealNode::destroy);
  }
}
