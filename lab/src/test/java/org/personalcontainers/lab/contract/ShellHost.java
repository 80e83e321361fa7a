package org.personalcontainers.lab.contract;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.cert.CertificateBundle;
import org.personalcontainers.core.cert.StorageCertificates;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.SharePassword;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.BrickContent;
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
import org.personalcontainers.core.volume.VolumeId;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Implements the host operations that the Gluster contract needs, with shell commands on a real
 * node.
 */
final class ShellHost implements HostSystem {
  private static final HostPath BRICKS = new HostPath("/gluster/volumes");
  private static final String VOLUME_ID_XATTR = "trusted.glusterfs.volume-id=0x";

  private final RealNode node;

  ShellHost(RealNode node) {
    this.node = node;
  }

  private DaemonResult run(String script) {
    CommandResult output = node.run("sh", "-ec", script);
    return output.ok()
        ? new DaemonResult.Done()
        : new DaemonResult.Rejected(output.out() + output.err());
  }

  @Override
  public DaemonResult writeHosts(SortedMap<NodeName, IpAddress> hosts) {
    String lines =
        hosts.entrySet().stream()
            .map(entry -> entry.getValue().value() + " " + entry.getKey() + " # contract\\n")
            .collect(Collectors.joining());
    return run("printf '" + lines + "' >> /etc/hosts; sync /etc/hosts");
  }

  @Override
  public List<JobReport> jobs() {
    return List.of();
  }

  @Override
  public DaemonResult startJob(JobId id, BackgroundJob job, Optional<RepositoryAccess> repository) {
    throw unsupported();
  }

  @Override
  public DaemonResult removeJob(JobId id) {
    throw unsupported();
  }

  @Override
  public DaemonResult writeMacvlanRoutes(List<MacvlanRoute> routes) {
    throw unsupported();
  }

  @Override
  public DaemonResult configureGlusterd() {
    Path root = node.hostPath("/");
    List<String> nsenter = List.of("nsenter", "-t", root.getName(1).toString(), "-a", "--");
    return new LinuxHost(root, new ProcessCommandRunner(nsenter), Duration.ZERO, (_, _) -> {})
        .configureGlusterd();
  }

  @Override
  public DaemonResult setDockerGid(GroupId group) {
    return run("groupmod -g " + group + " docker");
  }

  @Override
  public DaemonResult createBrick(VolumeName volume, BrickLocation brick) {
    return run("mkdir -p " + brick.path() + "; sync " + brick.root());
  }

  @Override
  public Fact<SortedMap<VolumeName, BrickRootContent>> bricks() {
    TreeMap<VolumeName, BrickRootContent> roots = new TreeMap<>();
    for (String name : node.shell("ls " + BRICKS).lines().toList()) {
      roots.put(new VolumeName(name), root(BRICKS.resolve(name)));
    }
    return Fact.known(roots);
  }

  private BrickRootContent root(HostPath path) {
    TreeMap<Integer, BrickContent> bricks = new TreeMap<>();
    for (String name : node.shell("ls " + path).lines().toList()) {
      bricks.put(Integer.parseInt(name.substring("brick.".length())), content(path.resolve(name)));
    }
    return new BrickRootContent(new TreeMap<>(), bricks);
  }

  private BrickContent content(HostPath brick) {
    String xattrs = node.shell("getfattr -d -m trusted.glusterfs -e hex --absolute-names " + brick);
    return xattrs
        .lines()
        .filter(line -> line.startsWith(VOLUME_ID_XATTR))
        .map(line -> claimed(brick, id(line.substring(VOLUME_ID_XATTR.length()))))
        .findFirst()
        .orElse(new BrickContent.Empty());
  }

  private BrickContent claimed(HostPath brick, VolumeId volume) {
    return node.shell("ls -A " + brick).isBlank()
        ? new BrickContent.Uninitialized(volume)
        : new BrickContent.Claimed(volume);
  }

  private static VolumeId id(String hex) {
    return new VolumeId(hex.replaceAll("(.{8})(.{4})(.{4})(.{4})(.{12})", "$1-$2-$3-$4-$5"));
  }

  @Override
  public DaemonResult mount(
      VolumeName volume, HostPath mountPoint, MountStatus.Source source, List<NodeName> servers) {
    String others = servers.stream().skip(1).map(NodeName::value).collect(Collectors.joining(":"));
    String options = others.isEmpty() ? "" : "-o backup-volfile-servers=" + others + " ";
    return run(
        "mkdir -p %s; mount -t glusterfs %s%s:/%s %s"
            .formatted(mountPoint, options, servers.getFirst(), volume, mountPoint));
  }

  @Override
  public DaemonResult completeAdoption(VolumeName volume, HostPath mountPoint) {
    return new DaemonResult.Rejected("the mount at " + mountPoint + " was not adopted");
  }

  @Override
  public DaemonResult createStandardDirectories(HostPath mountPoint, VolumeSpec.Layout layout) {
    return run(
        "mountpoint -q %1$s; mkdir -p %1$s/config %1$s/logs; echo here > %1$s/logs/first; sync %1$s/logs/first"
            .formatted(mountPoint));
  }

  @Override
  public Fact<HostStatus> status() {
    throw unsupported();
  }

  @Override
  public BlockDevices blocks() {
    return UnsupportedPort.port(BlockDevices.class);
  }

  @Override
  public Fact<MachineStatus> machine() {
    throw unsupported();
  }

  @Override
  public Fact<SortedMap<HostPath, MountStatus>> mounts() {
    throw unsupported();
  }

  @Override
  public DaemonResult writeFirewall(SortedSet<IpAddress> nodes) {
    throw unsupported();
  }

  @Override
  public DaemonResult configureInternalIngress(Optional<InternalIngress> config) {
    throw unsupported();
  }

  @Override
  public DaemonResult configureVip(Optional<FloatingAddress> config, boolean isNew) {
    throw unsupported();
  }

  @Override
  public DaemonResult writeGrants(List<HostAccessStatus.Grant> grants) {
    throw unsupported();
  }

  @Override
  public DaemonResult configureShare(
      ShareName name, Optional<ShareSpec> config, Optional<SharePassword> password) {
    throw unsupported();
  }

  @Override
  public DaemonResult removeFirewall() {
    throw unsupported();
  }

  @Override
  public DaemonResult createDirectories(SortedSet<HostPath> directories) {
    throw unsupported();
  }

  @Override
  public DaemonResult installCertificates(CertificateBundle bundle) {
    throw unsupported();
  }

  @Override
  public DaemonResult suspendMount(VolumeName volume, HostPath mountPoint) {
    throw unsupported();
  }

  private static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("not needed by the Gluster contract");
  }

  @Override
  public DaemonResult createStorageKey() {
    throw unsupported();
  }

  @Override
  public DaemonResult installStorageCertificates(
      StorageCertificates certificates, SortedSet<String> trusted) {
    throw unsupported();
  }

  @Override
  public DaemonResult setStorageTls(boolean enabled) {
    throw unsupported();
  }

  @Override
  public DaemonResult unmountDirectory(HostPath mountPoint, HostPath directory) {
    throw unsupported();
  }

  @Override
  public DaemonResult switchMount(
      VolumeName volume, HostPath mountPoint, HostPath directory, List<NodeName> servers) {
    throw unsupported();
  }
}
