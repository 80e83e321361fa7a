package org.personalcontainers.core.step;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.GroupId;
import org.personalcontainers.core.status.HostAccessStatus;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/** Steps that change a node's operating system. */
public sealed interface HostStep extends NodeStep {
  /** Starts a background job, unless it is running or has a result. */
  record StartJob(NodeName node, JobId id, BackgroundJob job) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.JOB, id));
    }

    @Override
    public Impact impact() {
      return Impact.of(job);
    }

    /** The approval of the operation covers its jobs. */
    @Override
    public boolean needsApproval() {
      return false;
    }

    @Override
    public String action() {
      return "start a job to " + job.description();
    }

    @Override
    public void predict(PredictedState state) {
      state.update(node, status -> status.withJob(id, Optional.of(new JobStatus.Running(0, 0))));
    }
  }

  /** Stops a background job and removes its result. */
  record RemoveJob(NodeName node, JobId id) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.JOB, id));
    }

    @Override
    public String action() {
      return "remove job " + id.name() + " of operation " + id.operation();
    }

    @Override
    public void predict(PredictedState state) {
      state.update(node, status -> status.withJob(id, Optional.empty()));
    }
  }

  /** Replaces the managed entries in the hosts file. */
  record WriteHosts(NodeName node, SortedMap<NodeName, IpAddress> hosts) implements HostStep {
    public WriteHosts {
      hosts = SortedCopies.copy(hosts);
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.HOSTS));
    }

    @Override
    public String action() {
      return "write " + StepText.nodes(hosts.size()) + " to /etc/hosts";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.hosts(hosts));
    }
  }

  /** Configures the firewall table so that only these addresses can reach the cluster ports. */
  record WriteFirewall(NodeName node, SortedSet<IpAddress> nodes) implements HostStep {
    public WriteFirewall {
      nodes = SortedCopies.copy(nodes);
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.FIREWALL));
    }

    @Override
    public String action() {
      return "restrict cluster ports to " + StepText.nodes(nodes.size());
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.firewall(Optional.of(nodes)));
    }
  }

  /**
   * Makes the node keep a NAS share mounted, or unmount it if the configuration is empty. It does
   * not wait for the server.
   */
  record ConfigureShare(NodeName node, ShareName share, Optional<ShareSpec> config)
      implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.MOUNT, share.path()));
    }

    @Override
    public String action() {
      return config
          .map(it ->
              "mount %s at %s (not replicated, not backed up)".formatted(it.url(), share.path()))
          .orElse("unmount " + share.path());
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.share(share, config.map(ShareStatus::mounted)));
    }
  }

  /** Removes the managed firewall table, now and for future boots. */
  record RemoveFirewall(NodeName node) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.FIREWALL));
    }

    @Override
    public String action() {
      return "remove the cluster firewall rules";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.firewall(Optional.empty()));
    }
  }

  /** Replaces the node's routes to macvlan containers. They last until the node shuts down. */
  record WriteMacvlanRoutes(NodeName node, List<MacvlanRoute> routes) implements HostStep {
    public WriteMacvlanRoutes {
      routes = List.copyOf(routes);
    }

    public SortedSet<Subnet> destinations() {
      return SortedCopies.copy(routes.stream().map(MacvlanRoute::destination).toList());
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.ROUTES));
    }

    @Override
    public String action() {
      return routes.isEmpty()
          ? "remove the routes to macvlan containers"
          : "add routes to macvlan containers";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.macvlanRoutes(Optional.of(destinations())));
    }
  }

  /** Replaces the node's grants. The runtime wrapper is Docker's default while there are any. */
  record WriteGrants(NodeName node, List<HostAccessStatus.Grant> grants) implements HostStep {
    public WriteGrants {
      grants = List.copyOf(grants);
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GRANTS));
    }

    @Override
    public String action() {
      return grants.isEmpty()
          ? "stop giving devices and LAN addresses to services"
          : "update the devices and LAN addresses of services";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.grants(grants));
    }
  }

  /** Enables glusterd and configures it to restart automatically without stopping its bricks. */
  record ConfigureGlusterd(NodeName node) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GLUSTERD));
    }

    @Override
    public String action() {
      return "enable glusterd with automatic restart";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.glusterd(HostStatus.GlusterdUnit.CONFIGURED));
      // Debian installs glusterd stopped, so a new node reports its pool only after this step.
      if (state.status(node).pool().ifKnown().isEmpty()
          && !state.ledger().peers().containsKey(node)) {
        var pool = new GlusterPool(new PeerId("(new peer " + node + ")"), new TreeMap<>());
        state.update(
            node,
            status -> status.withPool(Fact.known(pool)).withVolumes(Fact.known(new TreeMap<>())));
      }
    }
  }

  /**
   * Installs the certificate bundle on an ingress node. The bundle contains private keys, so it is
   * sent as the step's payload.
   *
   * @param content the hash of the bundle
   */
  record InstallCertificates(NodeName node, ContentHash content) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.INGRESS));
    }

    @Override
    public String action() {
      return "install certificates";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.certificates(Optional.of(content)));
    }
  }

  /** Makes the agent forward the internal entry point, or stop if the configuration is empty. */
  record ConfigureInternalIngress(NodeName node, Optional<InternalIngress> config)
      implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.INGRESS, InternalIngress.ENTRY_POINT));
    }

    @Override
    public String action() {
      return config
          .map(internal -> "serve the internal entry point on " + internal)
          .orElse("close the internal entry point");
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.internalIngress(config.map(InternalIngressStatus::idle)));
    }
  }

  /**
   * Runs keepalived, or stops it if the configuration is empty.
   *
   * @param isNew whether no node has this address yet, so that nothing may answer at it
   */
  record ConfigureVip(NodeName node, Optional<FloatingAddress> config, boolean isNew)
      implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.INGRESS, "vip"));
    }

    @Override
    public String action() {
      return config
          .map(it -> "run keepalived for the floating address " + it.address())
          .orElse("release the floating address");
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(
          node, host -> host.vip(config.map(it -> new HostStatus.Vip(it, true, false))));
    }
  }

  /**
   * Sets the GID of the docker group. Files in a shared volume identify their group only by number.
   *
   * @param inUse the present GID, if containers from before an adoption may use it to reach Docker
   */
  record SetDockerGid(NodeName node, GroupId gid, Optional<GroupId> inUse) implements HostStep {

    @Override
    public Impact impact() {
      return inUse.isPresent() ? Impact.DEFERRABLE : Impact.SAFE;
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GROUP));
    }

    @Override
    public String action() {
      return "set the GID of group docker to "
          + gid
          + inUse.map(old -> " (processes with GID " + old + " lose access to Docker)").orElse("");
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(node, host -> host.dockerGid(Optional.of(gid)));
    }
  }

  /** Creates the private key with which the node authenticates to Gluster. It stays on the node. */
  record CreateStorageKey(NodeName node) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.STORAGE_CERTIFICATE));
    }

    @Override
    public String action() {
      return "create a key for storage TLS";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(
          node, host -> host.storageTls(tls -> tls.withKey("(new key of " + node + ")")));
    }
  }

  /**
   * Installs a new certificate for the node's storage key. The leader signs it when it sends the
   * step. Gluster reads the files for each new connection, so nothing restarts.
   *
   * @param name the common name of the certificate
   * @param trusted the common names that the node accepts from other machines
   */
  record InstallStorageCertificate(
      NodeName node, String key, String name, SortedSet<String> trusted) implements HostStep {
    public InstallStorageCertificate {
      trusted = SortedCopies.copy(trusted);
    }

    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.STORAGE_CERTIFICATE));
    }

    @Override
    public String action() {
      return "install a storage certificate and trust " + StepText.nodes(trusted.size());
    }

    @Override
    public void predict(PredictedState state) {
      var installed = new StorageTlsStatus.Certificate(name, trusted, Instant.MAX, false);
      state.updateHost(node, host -> host.storageTls(tls -> tls.withCertificate(installed)));
    }
  }

  /**
   * Unmounts a replicated volume and stops the containers that use it, for an approved operation.
   * They start again when the volume is mounted.
   */
  record SuspendMount(NodeName node, VolumeName volume, HostPath mountPoint) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.on(StepLock.Kind.MOUNT, volume));
    }

    @Override
    public String action() {
      return "unmount volume " + volume + " and stop the containers that use it";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateMounts(node, all -> SortedCopies.without(all, mountPoint));
    }
  }

  /**
   * Turns TLS for Gluster's management connections on or off, and restarts all Gluster processes of
   * the node. It is planned only for a node that differs from the cluster's setting, and that
   * therefore cannot use the volumes.
   */
  record SetStorageTls(NodeName node, boolean enabled) implements HostStep {
    @Override
    public Set<StepLock> locks() {
      return Set.of(StepLock.of(StepLock.Kind.GLUSTERD));
    }

    @Override
    public String action() {
      return "restart Gluster " + (enabled ? "with" : "without") + " TLS";
    }

    @Override
    public void predict(PredictedState state) {
      state.updateHost(
          node, host -> host.storageTls(tls -> tls.withMode(StorageTlsStatus.Mode.of(enabled))));
    }
  }
}
