package org.personalcontainers.lab.sim.world;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.HostSystem;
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
import org.personalcontainers.core.status.InternalIngressStatus;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.MachineStatus.DiskUsage;
import org.personalcontainers.core.status.ShareStatus;
import org.personalcontainers.core.status.StorageTlsStatus;
import org.personalcontainers.core.step.MacvlanRoute;
import org.personalcontainers.core.value.DevicePath;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;

/** The host port of a simulated machine. */
final class SimulatedHost implements HostSystem {

  private final Machine machine;
  private MachineStatus healthy;
  private int boots;
  private final SimMounts mounts;
  private final SimJobs jobs;
  private final CachedView<HostStatus> host;
  private final CachedView<SortedMap<HostPath, MountStatus>> mounted;
  private final CachedView<SortedMap<VolumeName, BrickRootContent>> bricks;
  private SortedSet<Subnet> macvlanRoutes = new TreeSet<>();

  SimulatedHost(World world, Machine machine, SimMounts mounts) {

    this.machine = machine;
    this.mounts = mounts;
    this.jobs = new SimJobs(world, machine);
    this.healthy = healthy(machine.address(), boots);
    this.host = new CachedView<>(world, this::readHost);
    this.mounted = new CachedView<>(world, mounts::status);
    this.bricks = new CachedView<>(world, this::readBricks);
  }

  private static MachineStatus healthy(IpAddress address, int boots) {
    return new MachineStatus(
        1024,
        Fact.known(MachineStatus.MemoryLimits.ENFORCED),
        Fact.known(new TreeSet<>()),
        Fact.known(MachineStatus.ClockSync.SYNCHRONIZED),
        SortedCopies.copy(Map.of(new HostPath("/var/lib/docker"), new DiskUsage(16_384, 10))),
        new TreeSet<>(),
        SortedCopies.copy(Map.of(address, "eth0")),
        Optional.of(SortedCopies.copy(List.of("eth0"))),
        Optional.empty(),
        Optional.of(true),
        Optional.of(true),
        Optional.of("boot-" + boots));
  }

  private Optional<String> unavailability() {
    return machine.stalls().unavailability(SimDaemon.HOST);
  }

  private <T> Fact<T> ifResponsive(CachedView<T> view) {
    Optional<String> unavailability = unavailability();
    return unavailability.isPresent() ? Fact.unknown(unavailability.get()) : Fact.known(view.get());
  }

  @Override
  public Fact<HostStatus> status() {
    return ifResponsive(host);
  }

  private HostStatus readHost() {
    Disks disks = machine.disks();
    return new HostStatus(
        disks.hosts,
        disks.firewall,
        machine.glusterd().hasInterruptedHandshake()
            ? HostStatus.GlusterdUnit.UNCONFIGURED
            : disks.glusterdUnit,
        Optional.of(disks.dockerGid),
        Optional.of(disks.shares),
        Fact.known(machine.brickDisk().unmounted()),
        disks.certificateBundle,
        disks.internalIngress.map(InternalIngressStatus::idle),
        Optional.of(macvlanRoutes),
        Optional.of(disks.storageTls),
        disks.vip.map(config -> new HostStatus.Vip(config, true, false)),
        Optional.of(
            new HostAccessStatus(
                new TreeSet<>(Set.of(new DevicePath("/dev/fuse"))), List.of(), disks.grants)));
  }

  /**
   * Always reports healthy hardware, because hardware findings do not affect the simulated plans.
   */
  @Override
  public Fact<MachineStatus> machine() {
    return unavailability().<Fact<MachineStatus>>map(Fact::unknown).orElse(Fact.known(healthy));
  }

  @Override
  public BlockDevices blocks() {
    return machine.blocks();
  }

  @Override
  public Fact<SortedMap<HostPath, MountStatus>> mounts() {
    return ifResponsive(mounted);
  }

  /** Reporting the bricks syncs them to disk. */
  @Override
  public Fact<SortedMap<VolumeName, BrickRootContent>> bricks() {
    Fact<SortedMap<VolumeName, BrickRootContent>> result = ifResponsive(bricks);
    if (result instanceof Fact.Known<SortedMap<VolumeName, BrickRootContent>>) {
      machine.brickDisk().xattrs().sync();
    }
    return result;
  }

  private SortedMap<VolumeName, BrickRootContent> readBricks() {
    TreeMap<VolumeName, BrickRootContent> observed = new TreeMap<>();
    machine.bricks().roots().forEach((name, root) -> observed.put(name, root.toStatus()));
    return SortedCopies.copy(observed);
  }

  private DaemonResult write(String description, Runnable change) {
    Optional<String> unavailability = unavailability();
    if (unavailability.isPresent()) {
      return new DaemonResult.Indeterminate(unavailability.get());
    }
    machine.addElapsed(20);
    machine.effect(description, change);
    return new DaemonResult.Done();
  }

  @Override
  public List<JobReport> jobs() {
    return jobs.reports();
  }

  @Override
  public DaemonResult startJob(JobId id, BackgroundJob job, Optional<RepositoryAccess> repository) {
    return write("start of job " + id, () -> jobs.start(id, job));
  }

  @Override
  public DaemonResult removeJob(JobId id) {
    return write("removal of job " + id, () -> jobs.remove(id));
  }

  @Override
  public DaemonResult writeHosts(SortedMap<NodeName, IpAddress> hosts) {
    return write("hosts file", () -> machine.disks().hosts = SortedCopies.copy(hosts));
  }

  @Override
  public DaemonResult writeFirewall(SortedSet<IpAddress> nodes) {
    return write(
        "firewall", () -> machine.disks().firewall = Optional.of(SortedCopies.copy(nodes)));
  }

  @Override
  public DaemonResult configureShare(
      ShareName name, Optional<ShareSpec> config, Optional<SharePassword> password) {
    return write(
        "share",
        () ->
            machine
                .disks()
                .shares
                .compute(name, (_, _) -> config.map(ShareStatus::mounted).orElse(null)));
  }

  @Override
  public DaemonResult removeFirewall() {
    return write("firewall", () -> machine.disks().firewall = Optional.empty());
  }

  @Override
  public DaemonResult writeMacvlanRoutes(List<MacvlanRoute> routes) {
    List<Subnet> destinations = routes.stream().map(MacvlanRoute::destination).toList();
    return write("macvlan routes", () -> macvlanRoutes = SortedCopies.copy(destinations));
  }

  void powerOff() {
    healthy = healthy(machine.address(), ++boots);
    jobs.powerOff();
    macvlanRoutes = new TreeSet<>();
  }

  @Override
  public DaemonResult configureGlusterd() {
    return write(
        "glusterd unit",
        () -> {
          machine.disks().glusterdUnit = HostStatus.GlusterdUnit.CONFIGURED;
          machine.glusterd().restart();
        });
  }

  @Override
  public DaemonResult createStorageKey() {
    return machine.disks().storageTls.key().isPresent()
        ? new DaemonResult.Done()
        : writeStorageTls("storage key", tls -> tls.withKey(machine.newStorageKey()));
  }

  /** A simulated certificate consists of its common name. */
  @Override
  public DaemonResult installStorageCertificates(
      StorageCertificates certificates, SortedSet<String> trusted) {
    var installed =
        new StorageTlsStatus.Certificate(certificates.node(), trusted, Instant.MAX, false);
    return writeStorageTls("storage certificate", tls -> tls.withCertificate(installed));
  }

  @Override
  public DaemonResult setStorageTls(boolean enabled) {
    return writeStorageTls(
        "storage TLS",
        tls -> {
          boolean wasUp = machine.glusterd().isUp();
          machine.glusterd().killBricks();
          mounts.crashClients();
          if (wasUp) {
            machine.glusterd().restart();
          }
          return tls.withMode(StorageTlsStatus.Mode.of(enabled));
        });
  }

  @Override
  public DaemonResult suspendMount(VolumeName volume, HostPath point) {
    return write("unmount of " + point, () -> mounts.unmount(point));
  }

  private DaemonResult writeStorageTls(String description, UnaryOperator<StorageTlsStatus> change) {
    return write(
        description, () -> machine.disks().storageTls = change.apply(machine.disks().storageTls));
  }

  @Override
  public DaemonResult installCertificates(CertificateBundle bundle) {
    return write(
        "certificates", () -> machine.disks().certificateBundle = Optional.of(bundle.content()));
  }

  @Override
  public DaemonResult configureInternalIngress(Optional<InternalIngress> config) {
    return write("internal ingress", () -> machine.disks().internalIngress = config);
  }

  @Override
  public DaemonResult configureVip(Optional<FloatingAddress> config, boolean isNew) {
    return write("floating address", () -> machine.disks().vip = config);
  }

  @Override
  public DaemonResult writeGrants(List<HostAccessStatus.Grant> grants) {
    return write("grants", () -> machine.disks().grants = grants);
  }

  @Override
  public DaemonResult setDockerGid(GroupId gid) {
    return write("group", () -> machine.disks().dockerGid = gid);
  }

  /** Writes the marker first, because a directory without a marker is treated as foreign. */
  @Override
  public DaemonResult createBrick(VolumeName volume, BrickLocation location) {
    BrickFiles.Root root = machine.bricks().roots().get(volume);
    BrickId marker = root == null ? null : root.markers().get(location.number());
    boolean directoryExists = root != null && root.bricks().containsKey(location.number());
    boolean foreign = marker == null ? directoryExists : !marker.equals(location.id());
    if (foreign) {
      return new DaemonResult.Rejected(
          location.path() + " already exists and is not brick " + location.id());
    }
    if (!machine.brickDisk().unmounted().isEmpty()) {
      return new DaemonResult.Rejected("the disk of " + location.path() + " is not mounted");
    }
    DaemonResult marked =
        write(
            "marker of " + location.path(),
            () -> machine.writeBricks(machine.bricks().withMarker(volume, location)));
    return directoryExists || !(marked instanceof DaemonResult.Done)
        ? marked
        : write("directory " + location.path(), () -> createDirectory(volume, location));
  }

  private void createDirectory(VolumeName volume, BrickLocation location) {
    machine.writeBricks(machine.bricks().with(volume, location, BrickFiles.Directory.EMPTY));
  }

  @Override
  public DaemonResult mount(
      VolumeName volume, HostPath point, MountStatus.Source source, List<NodeName> servers) {
    SimMountUnit unit = new SimMountUnit(volume, source, List.copyOf(servers));
    Optional<SimMountUnit> actual = mounts.at(point);
    if (actual.isPresent() && !actual.get().source().equals(source)) {
      return new DaemonResult.Rejected(actual.get().source() + " is mounted at " + point);
    }
    DaemonResult written = write("unit for " + point, () -> storeUnit(point, unit));
    if (!(written instanceof DaemonResult.Done)) {
      return written;
    }
    if (actual.isPresent() && mounts.health(point, unit) != MountStatus.Health.DEAD) {
      return mounts.health(point, unit) == MountStatus.Health.RESPONSIVE
          ? written
          : new DaemonResult.Busy("the mount at " + point + " is not responding");
    }
    if (!mounts.isSourceAvailable(unit)) {
      machine.addElapsed(10_000);
      return new DaemonResult.Indeterminate("timed out waiting for the mount at " + point);
    }
    return write("mount at " + point, () -> mounts.mount(point, unit));
  }

  @Override
  public DaemonResult unmountDirectory(HostPath point, HostPath directory) {
    MountStatus.Source source = new MountStatus.Source.Directory(directory);
    return write(
        "unmount of " + point,
        () -> {
          if (mounts.at(point).filter(unit -> unit.source().equals(source)).isPresent()) {
            mounts.unmount(point);
          }
          SimMountUnit unit = machine.disks().units.get(point);
          if (unit != null && unit.source().equals(source)) {
            machine.disks().units = SortedCopies.without(machine.disks().units, point);
          }
        });
  }

  @Override
  public DaemonResult switchMount(
      VolumeName volume, HostPath point, HostPath directory, List<NodeName> servers) {
    DaemonResult unmounted = unmountDirectory(point, directory);
    return unmounted instanceof DaemonResult.Done
        ? mount(volume, point, new MountStatus.Source.Volume(volume), servers)
        : unmounted;
  }

  private void storeUnit(HostPath point, SimMountUnit unit) {
    TreeMap<HostPath, SimMountUnit> updated = new TreeMap<>(machine.disks().units);
    updated.put(point, unit);
    machine.disks().units = SortedCopies.copy(updated);
  }

  /** Simulated machines have no mounts that were made by hand. */
  @Override
  public DaemonResult completeAdoption(VolumeName volume, HostPath mountPoint) {
    return new DaemonResult.Rejected("the mount at " + mountPoint + " was not adopted");
  }

  @Override
  public DaemonResult createStandardDirectories(HostPath point, VolumeSpec.Layout tree) {
    Optional<SimMountUnit> unit = mounts.at(point);
    if (unit.isEmpty()) {
      return new DaemonResult.Rejected("nothing is mounted at " + point);
    }
    if (!mounts.isSourceAvailable(unit.get())) {
      return new DaemonResult.Indeterminate(point + " does not respond");
    }
    return write("tree in " + point, () -> mounts.createTree(unit.get()));
  }

  /** Directories outside the managed tree are not simulated. */
  @Override
  public DaemonResult createDirectories(SortedSet<HostPath> directories) {
    Optional<String> unavailability = unavailability();
    if (unavailability.isPresent()) {
      return new DaemonResult.Indeterminate(unavailability.get());
    }
    return machine.disks().units.keySet().stream()
        .filter(point -> directories.stream().anyMatch(directory -> directory.isBelow(point)))
        .filter(point -> mounts.at(point).isEmpty())
        .findFirst()
        .<DaemonResult>map(point -> new DaemonResult.Busy("nothing is mounted at " + point))
        .orElseGet(DaemonResult.Done::new);
  }
}
