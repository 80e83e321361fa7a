package org.personalcontainers.core.port;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.step.MacvlanRoute;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/**
 * A node's operating system. Every call blocks for a bounded time. System failures are reported in
 * the result and never thrown. Operations are idempotent and return Done if there is nothing to do.
 */
public interface HostSystem {
  Fact<HostStatus> status();

  Fact<MachineStatus> machine();

  BlockDevices blocks();

  Fact<SortedMap<HostPath, MountStatus>> mounts();

  /**
   * Returns the content of all brick roots that were ever configured on this node. Also includes
   * bricks of other volumes that are at the default location and have a marker, as on a data disk
   * after the system disk was replaced.
   */
  Fact<SortedMap<VolumeName, BrickRootContent>> bricks();

  /** Returns the background jobs that are running or have a result. */
  List<JobReport> jobs();

  /** Starts a background job, unless it is running or has a result. */
  DaemonResult startJob(JobId id, BackgroundJob job, Optional<RepositoryAccess> repository);

  /** Stops a background job and removes its result. */
  DaemonResult removeJob(JobId id);

  DaemonResult writeHosts(SortedMap<NodeName, IpAddress> hosts);

  DaemonResult writeFirewall(SortedSet<IpAddress> nodes);

  /** Removes only the managed firewall table, now and for future boots. */
  DaemonResult removeFirewall();

  /**
   * Keeps a NAS share mounted, also after a reboot, or unmounts it. Rejected if its path is in use.
   */
  DaemonResult configureShare(
      ShareName name, Optional<ShareSpec> config, Optional<SharePassword> password);

  /** Replaces the routes to macvlan containers, until the node shuts down. */
  DaemonResult writeMacvlanRoutes(List<MacvlanRoute> routes);

  /**
   * Replaces the grants, also for future boots. Rejected if Docker cannot use the runtime wrapper.
   */
  DaemonResult writeGrants(List<HostAccessStatus.Grant> grants);

  DaemonResult configureGlusterd();

  /** Creates the key for Gluster's TLS. Rejected if the node has one that no agent created. */
  DaemonResult createStorageKey();

  /**
   * Installs the certificates for Gluster's TLS.
   *
   * @param trusted the common names that the CA certificate permits
   */
  DaemonResult installStorageCertificates(
      StorageCertificates certificates, SortedSet<String> trusted);

  /**
   * Turns Gluster's management TLS on or off. Kills the bricks and mount clients, and restarts
   * glusterd if it runs.
   */
  DaemonResult setStorageTls(boolean enabled);

  /**
   * Unmounts a replicated volume, and stops the containers that use it until it is mounted again.
   */
  DaemonResult suspendMount(VolumeName volume, HostPath mountPoint);

  /**
   * Installs the bundle for the ingress and removes the previous one. Certificates persist across
   * reboots. Returns Busy if there are challenge responses to serve and Docker's bridge does not
   * exist yet.
   */
  DaemonResult installCertificates(CertificateBundle bundle);

  /**
   * Forwards the internal entry point whenever the node has its address, now and after reboots. An
   * empty configuration closes it.
   */
  DaemonResult configureInternalIngress(Optional<InternalIngress> config);

  /**
   * Runs keepalived, also after a reboot, or stops it. Rejected if the address is not in the node's
   * LAN, or if it is new and in use.
   */
  DaemonResult configureVip(Optional<FloatingAddress> config, boolean isNew);

  /**
   * Sets the GID of the docker group. Rejected if the group does not exist or another group has
   * that GID.
   */
  DaemonResult setDockerGid(GroupId gid);

  /**
   * Creates a brick directory and its marker. Rejected if a directory or marker with that number
   * has another ID, or if the brick's disk is not mounted.
   */
  DaemonResult createBrick(VolumeName volume, BrickLocation location);

  /**
   * Mounts the source now and at every boot. Returns Indeterminate if the mount does not come up in
   * time. A hung mount of the same source is remounted. Rejected if something else is mounted
   * there.
   */
  DaemonResult mount(
      VolumeName volume, HostPath mountPoint, MountStatus.Source source, List<NodeName> servers);

  /**
   * Unmounts a local directory, now and for future boots. Running containers keep it. Rejected if a
   * process of the host uses the mount.
   */
  DaemonResult unmountDirectory(HostPath mountPoint, HostPath directory);

  /**
   * Unmounts a local directory, stops the containers that use it, mounts the volume in its place,
   * and starts the containers again.
   */
  DaemonResult switchMount(
      VolumeName volume, HostPath mountPoint, HostPath directory, List<NodeName> servers);

  /**
   * Gives an adopted mount the options of its unit, and stops this node's brick of the volume.
   * Rejected for any other mount.
   */
  DaemonResult completeAdoption(VolumeName volume, HostPath mountPoint);

  /** Creates the standard directories. Rejected if nothing is mounted at the mount point. */
  DaemonResult createStandardDirectories(HostPath mountPoint, VolumeSpec.Layout layout);

  /**
   * Creates the missing directories inside a volume. Existing paths are not changed, even if they
   * are files. Paths outside a volume are skipped, including those that leave it through a symbolic
   * link. Returns Busy if the volume is not mounted. Rejected if a parent path is a file.
   */
  DaemonResult createDirectories(SortedSet<HostPath> directories);
}
