package org.personalcontainers.lab.sim.world;

import java.util.Optional;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;

/**
 * Collects all facts about a node, one after the other. If one daemon fails, the other facts are
 * still known.
 */
public final class SequentialStatusCollector {
  private final NodeName node;
  private final DockerDaemon docker;
  private final GlusterDaemon gluster;
  private final HostSystem host;

  public SequentialStatusCollector(
      NodeName node, DockerDaemon docker, GlusterDaemon gluster, HostSystem host) {
    this.node = node;
    this.docker = docker;
    this.gluster = gluster;
    this.host = host;
  }

  public NodeStatus observe() {
    return new NodeStatus(
        node,
        host.status(),
        host.machine(),
        docker.membership(),
        docker.cluster(),
        docker.ranges(),
        gluster.pool(),
        gluster.volumes(),
        host.bricks(),
        host.mounts(),
        docker.version(),
        Optional.empty(),
        Optional.of(host.jobs()),
        Optional.empty(),
        host.blocks().status().ifKnown(),
        Optional.empty());
  }
}
