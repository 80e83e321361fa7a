package org.personalcontainers.agent.host;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.agent.network.HostAddresses;
import org.personalcontainers.agent.network.MacvlanParentInterfaces;
import org.personalcontainers.agent.system.KernelModules;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.MachineStatus.ClockSync;
import org.personalcontainers.core.status.MachineStatus.DiskUsage;
import org.personalcontainers.core.status.MachineStatus.MemoryLimits;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;

/** Reads facts about the machine: memory, kernel, clock and disks. */
final class MachineInspector {
  private static final HostPath DOCKER = new HostPath("/var/lib/docker");

  /** New installations of Docker 29 store images and container layers here. */
  private static final HostPath CONTAINERD = new HostPath("/var/lib/containerd");

  private static final List<String> MODULES = List.of("fuse", "macvlan", "nf_tables", "vxlan");
  private static final List<String> IPSEC_MODULES =
      List.of("esp4", "xfrm_user", "xt_policy", "xt_bpf");
  private static final Pattern MEMORY = Pattern.compile("MemTotal:\\s+([0-9]+) kB");
  private static final String TIMESYNC = "/run/systemd/timesync";

  private final NodeFileSystem files;
  private final MacvlanParentInterfaces interfaces;
  private volatile boolean hasAllModules;
  private volatile boolean hasIpvs;
  private volatile Optional<Boolean> hasIpsec = Optional.empty();

  MachineInspector(NodeFileSystem files, MacvlanParentInterfaces interfaces) {
    this.files = files;
    this.interfaces = interfaces;
  }

  /**
   * Returns the machine's status.
   *
   * @param roots the brick roots whose disks are reported
   */
  MachineStatus observe(Iterable<HostPath> roots) throws IOException {
    SortedMap<HostPath, DiskUsage> disks = disks(roots);
    return new MachineStatus(
        memory(),
        memoryLimits(),
        missingModules(),
        clock(),
        disks,
        readOnly(disks.keySet()),
        HostAddresses.list(),
        interfaces.names(),
        ResolvConf.nameServers(files),
        ipvs(),
        Optional.of(ipsec()),
        files.read("/proc/sys/kernel/random/boot_id").map(String::strip));
  }

  private long memory() throws IOException {
    Matcher total = MEMORY.matcher(files.readPseudoFile("/proc/meminfo"));
    if (!total.find()) {
      throw new IOException("/proc/meminfo has no MemTotal entry");
    }
    return Long.parseLong(total.group(1)) >> 10;
  }

  /** Raspberry Pi OS disables the memory cgroup unless the kernel command line enables it. */
  private Fact<MemoryLimits> memoryLimits() throws IOException {
    String unified = "/sys/fs/cgroup/cgroup.controllers";
    if (files.exists(unified)) {
      return memoryLimits(split(files.readPseudoFile(unified)).contains("memory"));
    }
    return files.exists("/proc/cgroups")
        ? memoryLimits(
            files.readPseudoFile("/proc/cgroups").lines().anyMatch(MachineInspector::enablesMemory))
        : Fact.unknown("the kernel does not report any cgroups");
  }

  private static Fact<MemoryLimits> memoryLimits(boolean enforced) {
    return Fact.known(enforced ? MemoryLimits.ENFORCED : MemoryLimits.IGNORED);
  }

  private static boolean enablesMemory(String line) {
    List<String> fields = split(line);
    return fields.getFirst().equals("memory") && fields.getLast().equals("1");
  }

  private static List<String> split(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  /**
   * A complete result is cached, because it holds until the next boot. Missing modules are checked
   * again, because they can be installed.
   */
  private Fact<SortedSet<String>> missingModules() throws IOException {
    if (hasAllModules) {
      return Fact.known(new TreeSet<>());
    }
    Fact<SortedSet<String>> missing = new KernelModules(files).missing(MODULES);
    hasAllModules = missing.ifKnown().filter(SortedSet::isEmpty).isPresent();
    return missing;
  }

  private Optional<Boolean> ipvs() throws IOException {
    Optional<Boolean> found = hasIpvs ? Optional.of(true) : new KernelModules(files).hasIpvs();
    hasIpvs = found.orElse(false);
    return found;
  }

  /** Reads the module lists only once, because they are large. */
  private boolean ipsec() throws IOException {
    if (hasIpsec.isEmpty()) {
      Fact<SortedSet<String>> missing = new KernelModules(files).missing(IPSEC_MODULES);
      hasIpsec = Optional.of(missing.ifKnown().filter(SortedSet::isEmpty).isPresent());
    }
    return hasIpsec.orElseThrow();
  }

  private Fact<ClockSync> clock() {
    if (!files.isDirectory(TIMESYNC)) {
      return Fact.unknown("systemd-timesyncd is not running");
    }
    boolean isSynchronized = files.exists(TIMESYNC + "/synchronized");
    return Fact.known(isSynchronized ? ClockSync.SYNCHRONIZED : ClockSync.UNSYNCHRONIZED);
  }

  private SortedMap<HostPath, DiskUsage> disks(Iterable<HostPath> roots) {
    TreeMap<HostPath, DiskUsage> disks = new TreeMap<>();
    Path docker = files.resolve(DOCKER.value());
    while (!Files.exists(docker)) {
      docker = Objects.requireNonNull(docker.getParent());
    }
    addDisk(disks, DOCKER, docker);
    addDisk(disks, CONTAINERD, files.resolve(CONTAINERD.value()));
    roots.forEach(root -> addDisk(disks, root, files.resolve(root.value())));
    return disks;
  }

  /** When the kernel remounts a failing disk read-only, it is not writable even for root. */
  private SortedSet<HostPath> readOnly(Iterable<HostPath> disks) {
    TreeSet<HostPath> readOnly = new TreeSet<>();
    for (HostPath disk : disks) {
      Path directory = files.resolve(disk.value());
      if (Files.exists(directory) && !Files.isWritable(directory)) {
        readOnly.add(disk);
      }
    }
    return readOnly;
  }

  /**
   * Omits a path that does not exist or reports no size, instead of reporting the usage of another
   * disk.
   */
  private static void addDisk(Map<HostPath, DiskUsage> disks, HostPath path, Path directory) {
    File disk = directory.toFile();
    if (disk.getTotalSpace() > 0) {
      disks.put(path, DiskUsage.of(disk.getTotalSpace(), disk.getUsableSpace()));
    }
  }

  /** Reads the DNS servers that the machine uses. */
  private static final class ResolvConf {
    private static final Pattern LINE = Pattern.compile("(?m)^nameserver[ \t]+([^\\s%]+)");
    private static final IpAddress SYSTEMD_RESOLVED_STUB = new IpAddress("127.0.0.53");

    /**
     * Returns the DNS servers, or the upstream servers if systemd-resolved is in use. Returns empty
     * if they cannot be determined.
     */
    static Optional<SortedSet<IpAddress>> nameServers(NodeFileSystem files) throws IOException {
      Optional<SortedSet<IpAddress>> configured =
          files.read("/etc/resolv.conf").flatMap(ResolvConf::parse);
      return configured.filter(servers -> servers.contains(SYSTEMD_RESOLVED_STUB)).isPresent()
          ? files.read("/run/systemd/resolve/resolv.conf").flatMap(ResolvConf::parse)
          : configured;
    }

    private static Optional<SortedSet<IpAddress>> parse(String text) {
      return InvalidValueException.ifValid(() ->
          new TreeSet<>(
              LINE.matcher(text).results().map(line -> new IpAddress(line.group(1))).toList()));
    }
  }
}
