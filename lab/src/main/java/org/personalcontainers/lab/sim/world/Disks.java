package org.personalcontainers.lab.sim.world;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;

/** The contents of a machine's two disks. */
final class Disks {
  SortedMap<NodeName, IpAddress> hosts = SortedCopies.copy(new TreeMap<NodeName, IpAddress>());
  Optional<SortedSet<IpAddress>> firewall = Optional.empty();
  HostStatus.GlusterdUnit glusterdUnit = HostStatus.GlusterdUnit.UNCONFIGURED;
  GroupId dockerGid;
  StorageTlsStatus storageTls = StorageTlsStatus.NONE;

  /**
   * The hash of the installed bundle. The in-memory part of the bundle is reloaded from disk after
   * a boot.
   */
  Optional<ContentHash> certificateBundle = Optional.empty();

  Optional<InternalIngress> internalIngress = Optional.empty();
  final SortedMap<ShareName, ShareStatus> shares = new TreeMap<>();
  Optional<FloatingAddress> vip = Optional.empty();
  List<HostAccessStatus.Grant> grants = List.of();

  SwarmState swarmState = new SwarmState.Outside();
  SortedMap<NetworkName, MacvlanNodeConfig> ranges =
      SortedCopies.copy(new TreeMap<NetworkName, MacvlanNodeConfig>());
  SortedMap<HostPath, SimMountUnit> units =
      SortedCopies.copy(new TreeMap<HostPath, SimMountUnit>());
  GlusterFiles gluster = GlusterFiles.NONE;
  List<JobReport> jobResults = List.of();
  long closedGeneration;
  BrickFence fence = BrickFence.NONE;

  /** The contents of the brick disk. */
  BrickFiles bricks = BrickFiles.NONE;

  Disks(GroupId dockerGid) {
    this.dockerGid = dockerGid;
  }

  /** The GID of the docker group depends on what was installed before Docker. */
  static Disks asInstalled(NodeName name) {
    return new Disks(new GroupId(101 + Math.floorMod(name.value().hashCode(), 3)));
  }

  /** All values are immutable, so a shallow copy is enough. */
  Disks copy() {
    Disks copy = new Disks(dockerGid);
    copy.hosts = hosts;
    copy.firewall = firewall;
    copy.glusterdUnit = glusterdUnit;
    copy.certificateBundle = certificateBundle;
    copy.internalIngress = internalIngress;
    copy.shares.putAll(shares);
    copy.vip = vip;
    copy.grants = grants;
    copy.swarmState = swarmState;
    copy.ranges = ranges;
    copy.units = units;
    copy.storageTls = storageTls;
    copy.gluster = gluster;
    copy.jobResults = jobResults;
    copy.closedGeneration = closedGeneration;
    copy.fence = fence;
    copy.bricks = bricks;
    return copy;
  }
}
