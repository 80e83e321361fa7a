package org.personalcontainers.core.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Everything that a node's agent observed at one time. Each fact can be unknown independently.
 *
 * @param engineVersion the version of Docker Engine; empty until it has responded
 * @param unhealthyContainers the IDs of the last containers that failed their health check; empty
 *     if there are none
 * @param backgroundJobs empty if there are none
 * @param timedOut true if a fact is unknown because its query took too long; otherwise empty
 * @param blocks empty if the block volumes are unknown
 * @param standby empty until the leader has sent the images to pull
 */
public record NodeStatus(
    NodeName node,
    Fact<HostStatus> host,
    Fact<MachineStatus> machine,
    Fact<SwarmMembership> swarm,
    Fact<SwarmStatus> cluster,
    Fact<SortedMap<NetworkName, MacvlanNodeConfig>> networks,
    Fact<GlusterPool> pool,
    Fact<SortedMap<VolumeName, GlusterVolume>> volumes,
    Fact<SortedMap<VolumeName, BrickRootContent>> bricks,
    Fact<SortedMap<HostPath, MountStatus>> mounts,
    Optional<String> engineVersion,
    Optional<List<String>> unhealthyContainers,
    Optional<List<JobReport>> backgroundJobs,
    Optional<Boolean> timedOut,
    Optional<BlockStatus> blocks,
    Optional<StandbyStatus> standby) {
  public NodeStatus {
    backgroundJobs = backgroundJobs.filter(jobs -> !jobs.isEmpty()).map(List::copyOf);
    timedOut = timedOut.filter(value -> value);
  }

  public List<JobReport> jobs() {
    return backgroundJobs.orElse(List.of());
  }

  /** Returns the state of a background job; empty if it was not started or was interrupted. */
  public Optional<JobStatus> job(JobId id) {
    return jobs().stream().filter(job -> job.id().equals(id)).map(JobReport::status).findFirst();
  }

  /** Sets the state of a background job, or removes the job. */
  public NodeStatus withJob(JobId id, Optional<JobStatus> state) {
    List<JobReport> jobs = new ArrayList<>(jobs());
    jobs.removeIf(job -> job.id().equals(id));
    state.ifPresent(present -> jobs.add(new JobReport(id, present, false)));
    return toBuilder().backgroundJobs(jobs).build();
  }

  public NodeStatus withHost(Fact<HostStatus> fact) {
    return toBuilder().host(fact).build();
  }

  public NodeStatus withSwarm(Fact<SwarmMembership> fact) {
    return toBuilder().swarm(fact).build();
  }

  public NodeStatus withCluster(Fact<SwarmStatus> fact) {
    return toBuilder().cluster(fact).build();
  }

  public NodeStatus withNetworks(Fact<SortedMap<NetworkName, MacvlanNodeConfig>> fact) {
    return toBuilder().networks(fact).build();
  }

  public NodeStatus withPool(Fact<GlusterPool> fact) {
    return toBuilder().pool(fact).build();
  }

  public NodeStatus withVolumes(Fact<SortedMap<VolumeName, GlusterVolume>> fact) {
    return toBuilder().volumes(fact).build();
  }

  public NodeStatus withBricks(Fact<SortedMap<VolumeName, BrickRootContent>> fact) {
    return toBuilder().bricks(fact).build();
  }

  public NodeStatus withMounts(Fact<SortedMap<HostPath, MountStatus>> fact) {
    return toBuilder().mounts(fact).build();
  }

  /** Returns a builder in which every fact is unknown. */
  public static Builder builder(NodeName node) {
    return new NodeStatus(
            node,
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        .toBuilder();
  }

  public Builder toBuilder() {
    return new Builder();
  }

  /** Builds a modified copy. */
  public final class Builder {
    private Fact<HostStatus> host = NodeStatus.this.host;
    private Fact<MachineStatus> machine = NodeStatus.this.machine;
    private Fact<SwarmMembership> swarm = NodeStatus.this.swarm;
    private Fact<SwarmStatus> cluster = NodeStatus.this.cluster;
    private Fact<SortedMap<NetworkName, MacvlanNodeConfig>> networks = NodeStatus.this.networks;
    private Fact<GlusterPool> pool = NodeStatus.this.pool;
    private Fact<SortedMap<VolumeName, GlusterVolume>> volumes = NodeStatus.this.volumes;
    private Fact<SortedMap<VolumeName, BrickRootContent>> bricks = NodeStatus.this.bricks;
    private Fact<SortedMap<HostPath, MountStatus>> mounts = NodeStatus.this.mounts;
    private Optional<String> engineVersion = NodeStatus.this.engineVersion;
    private Optional<List<String>> unhealthyContainers = NodeStatus.this.unhealthyContainers;
    private Optional<List<JobReport>> backgroundJobs = NodeStatus.this.backgroundJobs;
    private Optional<Boolean> timedOut = NodeStatus.this.timedOut;
    private Optional<BlockStatus> blocks = NodeStatus.this.blocks;

    private Optional<StandbyStatus> standby = NodeStatus.this.standby;

    private Builder() {}

    public Builder host(Fact<HostStatus> value) {
      host = value;
      return this;
    }

    public Builder machine(Fact<MachineStatus> value) {
      machine = value;
      return this;
    }

    public Builder swarm(Fact<SwarmMembership> value) {
      swarm = value;
      return this;
    }

    public Builder cluster(Fact<SwarmStatus> value) {
      cluster = value;
      return this;
    }

    public Builder networks(Fact<SortedMap<NetworkName, MacvlanNodeConfig>> value) {
      networks = value;
      return this;
    }

    public Builder pool(Fact<GlusterPool> value) {
      pool = value;
      return this;
    }

    public Builder volumes(Fact<SortedMap<VolumeName, GlusterVolume>> value) {
      volumes = value;
      return this;
    }

    public Builder bricks(Fact<SortedMap<VolumeName, BrickRootContent>> value) {
      bricks = value;
      return this;
    }

    public Builder mounts(Fact<SortedMap<HostPath, MountStatus>> value) {
      mounts = value;
      return this;
    }

    public Builder engineVersion(Optional<String> value) {
      engineVersion = value;
      return this;
    }

    public Builder unhealthyContainers(Optional<List<String>> value) {
      unhealthyContainers = value;
      return this;
    }

    public Builder backgroundJobs(List<JobReport> value) {
      backgroundJobs = Optional.of(value);
      return this;
    }

    public Builder timedOut(boolean value) {
      timedOut = Optional.of(value);
      return this;
    }

    public Builder blocks(Optional<BlockStatus> value) {
      blocks = value;
      return this;
    }

    public Builder standby(Optional<StandbyStatus> value) {
      standby = value;
      return this;
    }

    public NodeStatus build() {
      return new NodeStatus(
          node,
          host,
          machine,
          swarm,
          cluster,
          networks,
          pool,
          volumes,
          bricks,
          mounts,
          engineVersion,
          unhealthyContainers,
          backgroundJobs,
          timedOut,
          blocks,
          standby);
    }
  }
}
