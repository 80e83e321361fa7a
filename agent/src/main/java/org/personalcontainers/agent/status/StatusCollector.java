package org.personalcontainers.agent.status;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.GlusterDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Collects all facts about a node in parallel, each with a timeout. Not safe for concurrent calls.
 */
public final class StatusCollector implements Supplier<NodeStatus> {
  /**
   * Shorter than the 5 s that the leader waits, so that one slow fact does not make the whole node
   * unknown. A hung Docker daemon takes longer, and so do Gluster queries right after a peer has
   * died.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final NodeName node;
  private final DockerDaemon docker;
  private final FactProbe<HostStatus> host;
  private final FactProbe<MachineStatus> machine;
  private final FactProbe<SwarmMembership> membership;
  private final FactProbe<SwarmStatus> cluster;
  private final FactProbe<SortedMap<NetworkName, MacvlanNodeConfig>> ranges;
  private final FactProbe<GlusterPool> pool;
  private final FactProbe<SortedMap<VolumeName, GlusterVolume>> volumes;
  private final FactProbe<SortedMap<VolumeName, BrickRootContent>> bricks;
  private final FactProbe<SortedMap<HostPath, MountStatus>> mounts;
  private final FactProbe<List<JobReport>> jobs;
  private final FactProbe<BlockStatus> blocks;

  public StatusCollector(
      NodeName node,
      DockerDaemon docker,
      GlusterDaemon gluster,
      HostSystem system,
      Executor executor) {
    this.node = node;
    this.docker = docker;
    this.host = new FactProbe<>("the operating system", TIMEOUT, executor, system::status);
    this.machine = new FactProbe<>("the machine", TIMEOUT, executor, system::machine);
    this.membership = new FactProbe<>("Docker", TIMEOUT, executor, docker::membership);
    this.cluster = new FactProbe<>("the swarm", TIMEOUT, executor, docker::cluster);
    this.ranges = new FactProbe<>("Docker", TIMEOUT, executor, docker::ranges);
    this.pool = new FactProbe<>("Gluster", TIMEOUT, executor, gluster::pool);
    this.volumes = new FactProbe<>("Gluster", TIMEOUT, executor, gluster::volumes);
    this.bricks = new FactProbe<>("the brick disk", TIMEOUT, executor, system::bricks);
    this.mounts = new FactProbe<>("a mount", TIMEOUT, executor, system::mounts);
    this.blocks = new FactProbe<>("the block volumes", TIMEOUT, executor, system.blocks()::status);
    this.jobs = new FactProbe<>("the jobs", TIMEOUT, executor, () -> Fact.known(system.jobs()));
  }

  @Override
  public NodeStatus get() {
    Supplier<Fact<HostStatus>> hostResult = host.start();
    Supplier<Fact<MachineStatus>> machineResult = machine.start();
    Supplier<Fact<SwarmMembership>> membershipResult = membership.start();
    Supplier<Fact<SwarmStatus>> clusterResult = cluster.start();
    Supplier<Fact<SortedMap<NetworkName, MacvlanNodeConfig>>> rangesResult = ranges.start();
    Supplier<Fact<GlusterPool>> poolResult = pool.start();
    Supplier<Fact<SortedMap<VolumeName, GlusterVolume>>> volumesResult = volumes.start();
    Supplier<Fact<SortedMap<VolumeName, BrickRootContent>>> bricksResult = bricks.start();
    Supplier<Fact<SortedMap<HostPath, MountStatus>>> mountsResult = mounts.start();
    Supplier<Fact<List<JobReport>>> jobsResult = jobs.start();
    Supplier<Fact<BlockStatus>> blocksResult = blocks.start();
    return new NodeStatus(
        node,
        hostResult.get(),
        machineResult.get(),
        membershipResult.get(),
        clusterResult.get(),
        rangesResult.get(),
        poolResult.get(),
        volumesResult.get(),
        bricksResult.get(),
        mountsResult.get(),
        docker.version(),
        Optional.empty(),
        jobsResult.get().ifKnown(),
        Optional.of(
            Stream.of(host, membership, cluster, ranges, pool, volumes, bricks, mounts)
                .anyMatch(FactProbe::hasTimedOut)),
        blocksResult.get().ifKnown(),
        Optional.empty());
  }
}
