package org.personalcontainers.agent.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.agent.block.LoopDevices;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.firewall.NftablesFirewall;
import org.personalcontainers.agent.gluster.BrickDirectories;
import org.personalcontainers.agent.gluster.GlusterTlsConfigurer;
import org.personalcontainers.agent.gluster.GlusterdUnitConfigurer;
import org.personalcontainers.agent.ingress.ChallengeResponder;
import org.personalcontainers.agent.ingress.InternalIngressForwarder;
import org.personalcontainers.agent.ingress.KeepalivedUnit;
import org.personalcontainers.agent.ingress.TraefikConfigWriter;
import org.personalcontainers.agent.mount.MountController;
import org.personalcontainers.agent.mount.MountSuspender;
import org.personalcontainers.agent.mount.MountSwitcher;
import org.personalcontainers.agent.mount.MountUnit;
import org.personalcontainers.agent.mount.ShareUnits;
import org.personalcontainers.agent.network.CloudInitConfig;
import org.personalcontainers.agent.network.DockerBridge;
import org.personalcontainers.agent.network.HostsFile;
import org.personalcontainers.agent.network.MacvlanHostInterfaces;
import org.personalcontainers.agent.network.MacvlanParentInterfaces;
import org.personalcontainers.agent.runtime.HostAccessInspector;
import org.personalcontainers.agent.runtime.RuntimeWrapper;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.agent.system.SystemdJobs;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickRootContent;
import org.personalcontainers.core.status.CachedFact;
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
import org.personalcontainers.transport.disk.IoErrorText;

/** Implements the host port for Linux with systemd and nftables. */
public final class LinuxHost implements HostSystem {
  /**
   * Machine facts are cached, so that disk usage near a threshold does not change the status in
   * every observation.
   */
  private static final Duration MACHINE_CACHE_TTL = Duration.ofMinutes(1);

  private final HostsFile hosts;
  private final CloudInitConfig cloudInit;
  private final NftablesFirewall firewall;
  private final MacvlanHostInterfaces macvlan;
  private final GlusterdUnitConfigurer glusterd;
  private final GlusterTlsConfigurer glusterTls;
  private final MountSuspender suspender;
  private final DockerGidConfigurer group;
  private final BrickDirectories bricks;
  private final MountController mounts;
  private final MountSwitcher switcher;
  private final ShareUnits shares;
  private final SystemdJobs jobs;
  private final BlockDevices blocks;
  private final TraefikConfigWriter ingress;
  private final InternalIngressForwarder internalIngress;
  private final KeepalivedUnit keepalived;
  private final HostAccessInspector access;
  private final RuntimeWrapper runtime;
  private final CachedFact<Optional<SortedSet<IpAddress>>> firewallFact;
  private final CachedFact<HostStatus.GlusterdUnit> glusterdFact;
  private final CachedFact<MachineStatus> machine;

  /**
   * Creates the adapter for the node with the given root directory and command runner.
   *
   * @param cacheTtl how long facts that require a command are cached
   * @param responder serves ACME challenge responses
   */
  public LinuxHost(
      Path root, CommandRunner runner, Duration cacheTtl, ChallengeResponder responder) {
    NodeFileSystem files = new NodeFileSystem(root);
    this.cloudInit = new CloudInitConfig(files);
    this.hosts = new HostsFile(files, "/etc/hosts");
    this.firewall = new NftablesFirewall(files, runner);
    this.macvlan = new MacvlanHostInterfaces(files, runner);
    this.glusterd = new GlusterdUnitConfigurer(files, runner);
    this.suspender = new MountSuspender(files, runner);
    this.glusterTls = new GlusterTlsConfigurer(files, runner, InstantSource.system());
    this.group = new DockerGidConfigurer(files, runner);
    this.bricks = new BrickDirectories(files, runner);
    this.mounts = new MountController(files, runner);
    this.switcher = new MountSwitcher(files, runner, mounts);
    this.shares = new ShareUnits(files, new SystemdClient(runner));
    this.blocks = new LoopDevices(files, runner, cacheTtl);
    this.jobs = new SystemdJobs(files, runner);
    this.ingress = new TraefikConfigWriter(files, new DockerBridge(runner), responder);
    this.internalIngress = new InternalIngressForwarder(files, runner);
    this.keepalived = new KeepalivedUnit(files, runner);
    this.runtime = new RuntimeWrapper(files, runner);
    this.access = new HostAccessInspector(files, runtime);
    this.firewallFact = new CachedFact<>(cacheTtl, System::nanoTime, () -> toFact(firewall::read));
    var inspector = new MachineInspector(files, new MacvlanParentInterfaces(files, runner));
    this.machine =
        new CachedFact<>(
            MACHINE_CACHE_TTL,
            System::nanoTime,
            () ->
                toFact(() ->
                    inspector.observe(
                        bricks.roots().values().stream().flatMap(List::stream).toList())));
    this.glusterdFact =
        new CachedFact<>(cacheTtl, System::nanoTime, () -> toFact(glusterd::observe));
  }

  private interface Query<T> {
    T get() throws IOException;
  }

  private interface Operation {
    DaemonResult run() throws IOException;
  }

  private interface Update {
    void run() throws IOException;
  }

  private static <T> Fact<T> toFact(Query<T> query) {
    try {
      return Fact.known(query.get());
    } catch (IOException | UncheckedIOException e) {
      return Fact.unknown(IoErrorText.of(e));
    }
  }

  /** An I/O failure is an unknown outcome, because the operation may be partly done. */
  private static DaemonResult attempt(Operation action) {
    try {
      return action.run();
    } catch (IOException | UncheckedIOException e) {
      return new DaemonResult.Indeterminate(IoErrorText.of(e));
    }
  }

  private static DaemonResult apply(Update update) {
    return attempt(() -> {
      update.run();
      return new DaemonResult.Done();
    });
  }

  private static DaemonResult apply(CachedFact<?> fact, Update update) {
    fact.invalidate();
    DaemonResult result = apply(update);
    fact.invalidate();
    return result;
  }

  @Override
  public Fact<HostStatus> status() {
    return firewallFact
        .get()
        .flatMap(allowedNodes ->
            glusterdFact.get().flatMap(unitState -> readStatus(allowedNodes, unitState)));
  }

  private Fact<HostStatus> readStatus(
      Optional<SortedSet<IpAddress>> allowedNodes, HostStatus.GlusterdUnit glusterdUnit) {
    return toFact(() ->
        new HostStatus(
            hosts.read(),
            allowedNodes,
            glusterdUnit,
            group.observe(),
            Optional.of(shares.observe()),
            toFact(mounts::missingBootMounts),
            ingress.observe(),
            internalIngress.observe(),
            Optional.of(macvlan.observe()),
            Optional.of(glusterTls.observe()),
            keepalived.observe(),
            toFact(access::observe).ifKnown()));
  }

  /** Returns the nodes in the hosts file. Cheap while the file is unchanged. */
  public Fact<SortedMap<NodeName, IpAddress>> nodes() {
    return toFact(hosts::read);
  }

  @Override
  public BlockDevices blocks() {
    return blocks;
  }

  @Override
  public Fact<MachineStatus> machine() {
    return machine.get();
  }

  @Override
  public Fact<SortedMap<HostPath, MountStatus>> mounts() {
    return toFact(mounts::observe);
  }

  @Override
  public Fact<SortedMap<VolumeName, BrickRootContent>> bricks() {
    return toFact(bricks::observe);
  }

  @Override
  public List<JobReport> jobs() {
    return toFact(jobs::observe).ifKnown().orElse(List.of());
  }

  @Override
  public DaemonResult startJob(JobId id, BackgroundJob job, Optional<RepositoryAccess> repository) {
    return apply(() -> jobs.start(id, job, repository));
  }

  @Override
  public DaemonResult removeJob(JobId id) {
    return apply(() -> jobs.remove(id));
  }

  /** Returns the parent directories of each volume's bricks, or none if they cannot be read. */
  public Map<VolumeName, List<HostPath>> brickRoots() {
    return toFact(bricks::roots).ifKnown().orElseGet(TreeMap::new);
  }

  @Override
  public DaemonResult writeHosts(SortedMap<NodeName, IpAddress> entries) {
    return apply(() -> {
      // Comes first, because the step is not repeated once the hosts file is correct.
      cloudInit.update(entries);
      hosts.write(entries);
      // The mount units contain this node's address.
      mounts.refreshUnits();
    });
  }

  @Override
  public DaemonResult writeFirewall(SortedSet<IpAddress> nodes) {
    return apply(firewallFact, () -> firewall.write(nodes));
  }

  @Override
  public DaemonResult configureShare(
      ShareName name, Optional<ShareSpec> config, Optional<SharePassword> password) {
    return attempt(() -> shares.configure(name, config, password));
  }

  @Override
  public DaemonResult removeFirewall() {
    return apply(firewallFact, firewall::remove);
  }

  @Override
  public DaemonResult writeMacvlanRoutes(List<MacvlanRoute> routes) {
    return apply(() -> macvlan.replace(routes));
  }

  @Override
  public DaemonResult writeGrants(List<HostAccessStatus.Grant> grants) {
    return attempt(() -> runtime.replace(grants));
  }

  @Override
  public DaemonResult configureGlusterd() {
    return apply(glusterdFact, glusterd::configure);
  }

  @Override
  public DaemonResult suspendMount(VolumeName volume, HostPath mountPoint) {
    return apply(() -> suspender.suspend(volume, mountPoint));
  }

  @Override
  public DaemonResult createStorageKey() {
    return attempt(glusterTls::createKey);
  }

  @Override
  public DaemonResult installStorageCertificates(
      StorageCertificates certificates, SortedSet<String> trusted) {
    return attempt(() -> glusterTls.install(certificates, trusted));
  }

  @Override
  public DaemonResult setStorageTls(boolean enabled) {
    return apply(glusterdFact, () -> glusterTls.setEnabled(enabled));
  }

  @Override
  public DaemonResult installCertificates(CertificateBundle bundle) {
    return attempt(() -> ingress.install(bundle));
  }

  @Override
  public DaemonResult configureInternalIngress(Optional<InternalIngress> config) {
    return apply(() -> internalIngress.configure(config));
  }

  @Override
  public DaemonResult configureVip(Optional<FloatingAddress> config, boolean isNew) {
    return attempt(() -> keepalived.configure(config, isNew));
  }

  /** Returns why this node cannot use a new floating address. */
  public Optional<String> vipProblem(FloatingAddress config) throws IOException {
    return keepalived.problem(config, true);
  }

  /** Listens on addresses that the node has gained, and returns whether the status changed. */
  public boolean refreshAddresses() {
    boolean vipChanged = toFact(keepalived::hasChanged).ifKnown().orElse(false);
    return internalIngress.refresh() || vipChanged;
  }

  /**
   * Updates or cleans up what an earlier agent process left behind and the manager cannot observe.
   */
  public void refresh() throws IOException {
    try {
      SortedMap<NodeName, IpAddress> entries = hosts.managedEntries();
      if (!entries.isEmpty()) {
        cloudInit.update(entries);
      }
      mounts.unmountHealMounts();
      mounts.refreshUnits();
      shares.refresh();
    } finally {
      // Always runs, and runs last, so that a failing or hanging nft does not delay the mounts.
      firewall.refresh();
    }
  }

  /** Restores the certificates and the internal entry point, because there may be no manager. */
  public void restoreIngress() throws IOException {
    try {
      ingress.restore();
    } finally {
      internalIngress.restore();
    }
  }

  /**
   * Restarts containers that hold a dead mount, or the directory underneath it, where a working
   * mount now exists. Also runs any deferred systemd reload. Cheap if the mounts are unchanged
   * since the last call.
   *
   * @return one log line for each container handled since the last call
   */
  public List<String> restartStaleContainers() {
    return toFact(mounts::restartStaleContainers).ifKnown().orElse(List.of());
  }

  /**
   * Records that unit files changed without a reload. {@link #restartStaleContainers} runs the
   * reload later.
   */
  public void unitsChanged() {
    mounts.unitsChanged();
  }

  @Override
  public DaemonResult setDockerGid(GroupId desired) {
    return attempt(() -> group.setGid(desired));
  }

  @Override
  public DaemonResult createBrick(VolumeName volume, BrickLocation location) {
    return attempt(() -> bricks.create(volume, location, mounts.missingBootMounts()));
  }

  @Override
  public DaemonResult mount(
      VolumeName volume, HostPath mountPoint, MountStatus.Source source, List<NodeName> servers) {
    return switch (source) {
      case MountStatus.Source.Other(String description) ->
          new DaemonResult.Rejected("cannot mount " + description + ": unsupported source");
      case MountStatus.Source.Volume mounted -> mount(new MountUnit(mountPoint, source, servers));
      case MountStatus.Source.Directory mounted ->
          mount(new MountUnit(mountPoint, source, List.of()));
    };
  }

  @Override
  public DaemonResult unmountDirectory(HostPath mountPoint, HostPath directory) {
    return attempt(() -> switcher.unmount(mountPoint, directory));
  }

  @Override
  public DaemonResult switchMount(
      VolumeName volume, HostPath mountPoint, HostPath directory, List<NodeName> servers) {
    MountUnit unit = new MountUnit(mountPoint, new MountStatus.Source.Volume(volume), servers);
    return attempt(() -> switcher.switchTo(unit, directory));
  }

  /** Returns the names of the services and other containers that use a directory. */
  List<String> usersOf(HostPath directory) throws IOException {
    return switcher.containersUsing(directory).stream()
        .map(ContainerStopper.Container::name)
        .distinct()
        .toList();
  }

  private DaemonResult mount(MountUnit unit) {
    DaemonResult result = attempt(() -> mounts.mount(unit));
    if (result instanceof DaemonResult.Done
        && unit.source() instanceof MountStatus.Source.Volume(var volume)) {
      suspender.resume(volume);
    }
    return result;
  }

  @Override
  public DaemonResult completeAdoption(VolumeName volume, HostPath mountPoint) {
    return attempt(() -> mounts.completeAdoption(volume, mountPoint));
  }

  @Override
  public DaemonResult createStandardDirectories(HostPath mountPoint, VolumeSpec.Layout tree) {
    return switch (tree) {
      case STANDARD -> attempt(() -> mounts.createStandardDirectories(mountPoint));
      case NONE -> new DaemonResult.Done();
    };
  }

  @Override
  public DaemonResult createDirectories(SortedSet<HostPath> directories) {
    return attempt(() -> mounts.createDirectories(directories));
  }
}
