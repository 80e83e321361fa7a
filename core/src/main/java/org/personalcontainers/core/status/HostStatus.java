package org.personalcontainers.core.status;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.Subnet;

/**
 * The observed state of a node's operating system.
 *
 * @param hosts the managed entries of the hosts file; omits the node itself if an unmanaged line
 *     maps one of the names to another address
 * @param firewall the addresses that the managed firewall table allows; empty if the table does not
 *     exist
 * @param dockerGid the GID of the docker group, which also owns the files in volumes; empty if the
 *     group does not exist
 * @param shares empty if no NAS share is configured
 * @param unmounted mount points that are configured to mount at boot but are not mounted
 * @param certificates the hash of the installed certificate bundle; empty if none is installed
 * @param internalIngress empty if the agent is not configured to forward the internal entry point
 * @param macvlanRoutes the destinations of the routes to macvlan containers; empty if the agent
 *     does not report them
 * @param storageTls empty if TLS was never set up for Gluster
 * @param vip empty if keepalived is not configured
 * @param access empty if the agent does not report it
 */
public record HostStatus(
    SortedMap<NodeName, IpAddress> hosts,
    Optional<SortedSet<IpAddress>> firewall,
    GlusterdUnit glusterd,
    Optional<GroupId> dockerGid,
    Optional<SortedMap<ShareName, ShareStatus>> shares,
    Fact<SortedSet<HostPath>> unmounted,
    Optional<ContentHash> certificates,
    Optional<InternalIngressStatus> internalIngress,
    Optional<SortedSet<Subnet>> macvlanRoutes,
    Optional<StorageTlsStatus> storageTls,
    Optional<Vip> vip,
    Optional<HostAccessStatus> access) {
  public HostStatus {
    hosts = SortedCopies.copy(hosts);
    shares = shares.filter(all -> !all.isEmpty()).map(SortedCopies::copy);
    firewall = firewall.map(SortedCopies::copy);
    unmounted = unmounted.map(SortedCopies::copy);
    macvlanRoutes = macvlanRoutes.map(SortedCopies::copy);
    storageTls = storageTls.filter(tls -> !tls.equals(StorageTlsStatus.NONE));
  }

  public SortedMap<ShareName, ShareStatus> sharesOrNone() {
    return shares.orElse(Collections.emptySortedMap());
  }

  public StorageTlsStatus storageTlsOrNone() {
    return storageTls.orElse(StorageTlsStatus.NONE);
  }

  /** Returns the mount point of the unmounted disk that the path is on, if any. */
  public Fact<Optional<HostPath>> missingDisk(HostPath path) {
    return unmounted.map(mountPoints -> mountPoints.stream().filter(path::isWithin).findFirst());
  }

  /** The configuration of keepalived, and whether the node has the floating address now. */
  public record Vip(FloatingAddress config, boolean running, boolean held) {}

  /** The state of the glusterd systemd unit. */
  public enum GlusterdUnit {
    /**
     * The unit has its packaged configuration, in which a restart kills the bricks and nothing
     * restarts a failed daemon. Also reported if the daemon was stopped, or if it hangs because a
     * peer lost power during a handshake.
     */
    UNCONFIGURED,
    /** The managed drop-in is installed and the daemon is running and responsive. */
    CONFIGURED
  }

  /** Returns a builder for a host on which nothing is configured. */
  public static Builder builder() {
    return new HostStatus(
            new TreeMap<>(),
            Optional.empty(),
            GlusterdUnit.UNCONFIGURED,
            Optional.empty(),
            Optional.empty(),
            Fact.known(new TreeSet<>()),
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
    private SortedMap<NodeName, IpAddress> hosts = HostStatus.this.hosts;
    private Optional<SortedSet<IpAddress>> firewall = HostStatus.this.firewall;
    private GlusterdUnit glusterd = HostStatus.this.glusterd;
    private Optional<GroupId> dockerGid = HostStatus.this.dockerGid;
    private final SortedMap<ShareName, ShareStatus> shares = new TreeMap<>(sharesOrNone());
    private Fact<SortedSet<HostPath>> unmounted = HostStatus.this.unmounted;
    private Optional<ContentHash> certificates = HostStatus.this.certificates;
    private Optional<InternalIngressStatus> internalIngress = HostStatus.this.internalIngress;
    private Optional<SortedSet<Subnet>> macvlanRoutes = HostStatus.this.macvlanRoutes;
    private StorageTlsStatus storageTls = HostStatus.this.storageTlsOrNone();
    private Optional<Vip> vip = HostStatus.this.vip;
    private Optional<HostAccessStatus> access = HostStatus.this.access;

    private Builder() {}

    public Builder hosts(SortedMap<NodeName, IpAddress> value) {
      hosts = value;
      return this;
    }

    public Builder firewall(Optional<SortedSet<IpAddress>> value) {
      firewall = value;
      return this;
    }

    public Builder glusterd(GlusterdUnit value) {
      glusterd = value;
      return this;
    }

    public Builder dockerGid(Optional<GroupId> value) {
      dockerGid = value;
      return this;
    }

    public Builder share(ShareName name, Optional<ShareStatus> value) {
      shares.compute(name, (_, _) -> value.orElse(null));
      return this;
    }

    public Builder unmounted(Fact<SortedSet<HostPath>> value) {
      unmounted = value;
      return this;
    }

    public Builder certificates(Optional<ContentHash> value) {
      certificates = value;
      return this;
    }

    public Builder internalIngress(Optional<InternalIngressStatus> value) {
      internalIngress = value;
      return this;
    }

    public Builder macvlanRoutes(Optional<SortedSet<Subnet>> value) {
      macvlanRoutes = value;
      return this;
    }

    public Builder storageTls(UnaryOperator<StorageTlsStatus> change) {
      storageTls = change.apply(storageTls);
      return this;
    }

    public Builder vip(Optional<Vip> value) {
      vip = value;
      return this;
    }

    public Builder access(Optional<HostAccessStatus> value) {
      access = value;
      return this;
    }

    public Builder grants(List<HostAccessStatus.Grant> value) {
      return access(access.map(it -> it.withGrants(value)));
    }

    public HostStatus build() {
      return new HostStatus(
          hosts,
          firewall,
          glusterd,
          dockerGid,
          Optional.of(shares),
          unmounted,
          certificates,
          internalIngress,
          macvlanRoutes,
          Optional.of(storageTls),
          vip,
          access);
    }
  }
}
