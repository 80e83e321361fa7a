package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.personalcontainers.agent.docker.DockerContainerClient;
import org.personalcontainers.agent.docker.LocalContainers;
import org.personalcontainers.agent.system.DeferredDaemonReload;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Observes and creates mounts. They are systemd units, so they do not depend on the agent process.
 */
public final class MountController {
  private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The Gluster adapter mounts a volume below this path for a few seconds to trigger a heal. Such
   * mounts are not reported.
   */
  private static final HostPath HEAL_MOUNT_ROOT = new HostPath("/run/personal-containers-heal");

  /** After add-brick, a hook of Gluster mounts the volume here, and can fail to unmount it. */
  private static final String HOOK_MOUNT_PREFIX = "/tmp/S13create-subdir-mounts";

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final SystemdClient systemd;
  private final VolumeDirectoryTree tree;
  private final GlusterFuseClient client;
  private final StaleMountContainerRestarter restarter;
  private final DeferredDaemonReload reload;
  private final MountAdopter adopter;

  public MountController(NodeFileSystem files, CommandRunner runner) {
    this(files, runner, new DockerContainerClient(files.resolve("/run/docker.sock")));
  }

  MountController(NodeFileSystem files, CommandRunner runner, LocalContainers containers) {
    this.files = files;
    this.runner = runner;
    this.systemd = new SystemdClient(runner);
    this.tree = new VolumeDirectoryTree(runner);
    this.client = new GlusterFuseClient(files);
    this.restarter = new StaleMountContainerRestarter(files, runner, containers);
    this.reload = new DeferredDaemonReload(systemd);
    this.adopter = new MountAdopter(files, runner);
  }

  /** Returns the mounts at the managed mount points, and all other mounted Gluster volumes. */
  public SortedMap<HostPath, MountStatus> observe() throws IOException {
    MountTable table = table();
    TreeMap<HostPath, MountStatus> mounts = new TreeMap<>();
    for (HostPath mountPoint : mountPoints(table)) {
      Optional<MountStatus.Source> source = table.at(mountPoint);
      if (source.isPresent()) {
        mounts.put(
            mountPoint,
            probe(mountPoint, source.get()).withAdoption(adoption(mountPoint, source.get())));
      }
    }
    return mounts;
  }

  private Optional<MountStatus.Adoption> adoption(HostPath mountPoint, MountStatus.Source source)
      throws IOException {
    if (source instanceof MountStatus.Source.Volume
        && managedUnitText(MountUnit.name(mountPoint)).isEmpty()) {
      return Optional.of(MountStatus.Adoption.UNMANAGED);
    }
    return Optional.of(MountStatus.Adoption.UNIT_INSTALLED)
        .filter(_ -> adopter.isIncomplete(mountPoint));
  }

  private MountStatus probe(HostPath mountPoint, MountStatus.Source source) throws IOException {
    MountStatus mount = tree.observe(mountPoint, source);
    return mount.health() == MountStatus.Health.DISCONNECTED && !client.isRunning(mountPoint)
        ? new MountStatus(source, MountStatus.Health.DEAD, mount.tree())
        : mount;
  }

  private SortedSet<HostPath> mountPoints(MountTable table) throws IOException {
    TreeSet<HostPath> mountPoints = new TreeSet<>(table.glusterMountPoints());
    mountPoints.removeIf(mountPoint ->
        mountPoint.isBelow(HEAL_MOUNT_ROOT)
            || mountPoint.isBelow(BlockVolumeName.CLIENT_ROOT)
            || mountPoint.value().startsWith(HOOK_MOUNT_PREFIX));
    mountPoints.addAll(managedMountPoints());
    return mountPoints;
  }

  /** Removes the temporary mounts of an agent that was killed during a heal. */
  public void unmountHealMounts() throws IOException {
    for (HostPath mountPoint : table().glusterMountPoints()) {
      if (mountPoint.isBelow(HEAL_MOUNT_ROOT)) {
        runner.run(TIMEOUT, List.of("umount", "--lazy", mountPoint.value()));
      }
    }
  }

  /** Reads the table of PID 1, because the agent can run in its own mount namespace. */
  private MountTable table() throws IOException {
    return MountTable.parse(files.readPseudoFile("/proc/1/mountinfo"));
  }

  private List<HostPath> managedMountPoints() throws IOException {
    List<HostPath> mountPoints = new ArrayList<>();
    for (String name : files.list(SystemdClient.UNIT_DIRECTORY)) {
      managedUnitText(name).flatMap(MountUnit::parseMountPoint).ifPresent(mountPoints::add);
    }
    return mountPoints;
  }

  /** Returns the content of a mount unit, if an agent wrote it. */
  private Optional<String> managedUnitText(String unit) throws IOException {
    return unit.endsWith(".mount")
        ? files
            .read(SystemdClient.UNIT_DIRECTORY + unit)
            .filter(text -> text.startsWith(MountUnit.HEADER))
        : Optional.empty();
  }

  /**
   * Rewrites unit files that another agent version wrote differently, because no step is planned
   * for a working mount. Existing mounts stay mounted.
   */
  public void refreshUnits() throws IOException {
    Map<String, String> outdated = new LinkedHashMap<>();
    for (String name : files.list(SystemdClient.UNIT_DIRECTORY)) {
      Optional<MountUnit> unit = managedUnitText(name).flatMap(MountUnit::parse);
      if (unit.isPresent() && unit.get().name().equals(name)) {
        outdated.putAll(outdatedFiles(unit.get()));
      }
    }
    if (!outdated.isEmpty()) {
      write(outdated);
      systemd.daemonReload();
    }
  }

  /** Returns the unit's files that are missing or different on disk. */
  private Map<String, String> outdatedFiles(MountUnit unit) throws IOException {
    Map<String, String> outdated = new LinkedHashMap<>();
    for (Map.Entry<String, String> file : unit.files(VolfileServers.self(files)).entrySet()) {
      if (!files.read(file.getKey()).equals(Optional.of(file.getValue()))) {
        outdated.put(file.getKey(), file.getValue());
      }
    }
    return outdated;
  }

  private void write(Map<String, String> texts) throws IOException {
    for (Map.Entry<String, String> file : texts.entrySet()) {
      if (file.getKey().equals(GlusterMountScript.PATH)) {
        GlusterMountScript.install(files);
      } else {
        files.write(file.getKey(), file.getValue());
      }
    }
  }

  /** Returns the boot mount points that the agent does not manage and that are not mounted. */
  public SortedSet<HostPath> missingBootMounts() throws IOException {
    return new BootMounts(files).missingFrom(table());
  }

  public DaemonResult mount(MountUnit unit) throws IOException {
    Optional<MountStatus.Source> existing = table().at(unit.mountPoint());
    if (existing.isEmpty()) {
      return mountFresh(unit);
    }
    if (!existing.get().equals(unit.source())) {
      return new DaemonResult.Rejected(
          describe(existing.get()) + " is already mounted at " + unit.mountPoint());
    }
    if (adoption(unit.mountPoint(), unit.source())
        .equals(Optional.of(MountStatus.Adoption.UNMANAGED))) {
      adopter.begin(unit.mountPoint());
      installUnit(unit);
      adopter.disableFstabEntry(unit.mountPoint());
      systemd.daemonReload();
    } else {
      installUnit(unit);
    }
    // A running client is never replaced: it can recover, and containers would keep using it.
    return switch (probe(unit.mountPoint(), unit.source()).health()) {
      case RESPONSIVE -> new DaemonResult.Done();
      case SLOW, DISCONNECTED ->
          new DaemonResult.Busy("the mount at " + unit.mountPoint() + " is not responding");
      case DEAD -> remount(unit);
    };
  }

  private DaemonResult mountFresh(MountUnit unit) throws IOException {
    String mountPoint = unit.mountPoint().value();
    if (!files.list(mountPoint).isEmpty()) {
      return mountOverFiles(unit);
    }
    if (managedUnitText(unit.name()).isEmpty() && missingBootMounts().contains(unit.mountPoint())) {
      return new DaemonResult.Rejected(
          "another filesystem is configured for "
              + mountPoint
              + " but is not mounted; mount it, remove it from /etc/fstab, or disable its mount"
              + " unit");
    }
    // Must come first: once the unit is installed, systemd can mount it at any time.
    makeImmutable(unit.mountPoint());
    installUnit(unit);
    withReadyMarker(unit, () -> systemd.start(MOUNT_TIMEOUT, unit.name()));
    return verifyMounted(unit);
  }

  /**
   * Checks again, because after a boot systemd may have just mounted the volume, and the files are
   * then the volume's.
   */
  private DaemonResult mountOverFiles(MountUnit unit) throws IOException {
    return table().at(unit.mountPoint()).isPresent()
        ? mount(unit)
        : new DaemonResult.Rejected(
            unit.mountPoint()
                + " is not empty and a mount would hide its files; move them elsewhere");
  }

  /**
   * Skips the wait for bricks, because the leader has just observed them online. Otherwise all
   * nodes would query the pool at the same time and fail on each other's locks.
   */
  private void withReadyMarker(MountUnit unit, Runnable start) throws IOException {
    Optional<String> marker = unit.readyMarker();
    try {
      if (marker.isPresent()) {
        files.write(marker.get(), "");
      }
      start.run();
    } finally {
      if (marker.isPresent()) {
        files.remove(marker.get());
      }
    }
  }

  /** Processes with open files keep the dead mount, so their containers are restarted. */
  private DaemonResult remount(MountUnit unit) throws IOException {
    runner.run(TIMEOUT, List.of("umount", "--lazy", unit.mountPoint().value()));
    makeImmutable(unit.mountPoint());
    withReadyMarker(unit, () -> systemd.restart(MOUNT_TIMEOUT, unit.name()));
    return verifyMounted(unit);
  }

  /**
   * Writes only files that changed, because a failing mount is retried forever and must not wear
   * out the disk.
   */
  private void installUnit(MountUnit unit) throws IOException {
    SystemdClient.UnitLoadState loadState = systemd.loadState(unit.name());
    Map<String, String> outdated = outdatedFiles(unit);
    write(outdated);
    if (loadState == SystemdClient.UnitLoadState.NOT_FOUND) {
      systemd.enableWithoutReload(unit.name());
      reload.markChanged();
    } else if (loadState == SystemdClient.UnitLoadState.OUTDATED || !outdated.isEmpty()) {
      systemd.enable(unit.name());
    }
  }

  /** Records that unit files changed without a systemd reload. */
  public void unitsChanged() {
    reload.markChanged();
  }

  /**
   * Prevents writes to the underlying directory while nothing is mounted. A failure is ignored,
   * because not every filesystem supports the flag. Skipped if something is mounted, because the
   * flag would apply to that filesystem.
   */
  private void makeImmutable(HostPath mountPoint) throws IOException {
    if (table().at(mountPoint).isEmpty()) {
      files.createDirectories(mountPoint.value());
      runner.run(TIMEOUT, List.of("chattr", "+i", mountPoint.value()));
    }
  }

  private DaemonResult verifyMounted(MountUnit unit) throws IOException {
    adopter.forget(unit.mountPoint());
    restarter.invalidate(unit.mountPoint());
    if (isResponsive(unit)) {
      restarter.restartStale(unit.mountPoint(), table());
      return new DaemonResult.Done();
    }
    return new DaemonResult.Indeterminate(
        "failed to mount %s at %s; for details, run: journalctl -u %s"
            .formatted(describe(unit.source()), unit.mountPoint(), unit.name()));
  }

  /**
   * Restarts containers with stale mounts, including where a mount recovered without a step.
   *
   * @return one log line for each container handled since the last call
   */
  public List<String> restartStaleContainers() throws IOException {
    MountTable table = table();
    List<HostPath> mountPoints = managedMountPoints();
    mountPoints.stream()
        .filter(mountPoint -> !tree.isHung(mountPoint) && !adopter.isIncomplete(mountPoint))
        .forEach(mountPoint -> restarter.restartStale(mountPoint, table));
    if (!mountPoints.isEmpty()) {
      reload.reloadIfQuiet();
    }
    return restarter.drainMessages();
  }

  private boolean isResponsive(MountUnit unit) throws IOException {
    return table().at(unit.mountPoint()).equals(Optional.of(unit.source()))
        && tree.observe(unit.mountPoint(), unit.source()).health() == MountStatus.Health.RESPONSIVE;
  }

  public DaemonResult createStandardDirectories(HostPath mountPoint) throws IOException {
    return table().at(mountPoint).isEmpty()
        ? new DaemonResult.Rejected("nothing is mounted at " + mountPoint)
        : tree.create(mountPoint);
  }

  public DaemonResult createDirectories(SortedSet<HostPath> directories) throws IOException {
    MountTable table = table();
    DaemonResult result = new DaemonResult.Done();
    for (HostPath mountPoint : mountPoints(table)) {
      List<HostPath> inside =
          directories.stream().filter(path -> path.isBelow(mountPoint)).toList();
      if (result instanceof DaemonResult.Done && !inside.isEmpty()) {
        result = createDirectories(table, mountPoint, inside);
      }
    }
    return result;
  }

  private DaemonResult createDirectories(
      MountTable table, HostPath mountPoint, List<HostPath> inside) {
    return table.at(mountPoint).isEmpty()
        ? new DaemonResult.Busy("nothing is mounted at " + mountPoint)
        : tree.createMissing(mountPoint, inside);
  }

  private static String describe(MountStatus.Source source) {
    return switch (source) {
      case MountStatus.Source.Volume(var name) -> "volume " + name;
      case MountStatus.Source.Directory(var path) -> "directory " + path;
      case MountStatus.Source.Other(var description) -> description;
    };
  }

  public DaemonResult completeAdoption(VolumeName volume, HostPath mountPoint) throws IOException {
    if (!adopter.isIncomplete(mountPoint)) {
      return new DaemonResult.Rejected("the mount at " + mountPoint + " was not adopted");
    }
    adopter.complete(volume, mountPoint);
    return new DaemonResult.Done();
  }

  /**
   * The FUSE client process of a mounted volume. Without a quorum of bricks it returns the same
   * error as a dead mount, but it recovers a few seconds after the bricks are back.
   */
  private record GlusterFuseClient(NodeFileSystem files) {
    boolean isRunning(HostPath mountPoint) throws IOException {
      return files.list("/proc").stream().anyMatch(pid -> serves(pid, mountPoint));
    }

    /**
     * Checks the process name first. Reading the command line of a process that hangs in the mount
     * can hang too.
     */
    private boolean serves(String pid, HostPath mountPoint) {
      return readProcFile(pid, "comm").equals("glusterfs\n")
          && readProcFile(pid, "cmdline").endsWith("\0" + mountPoint + "\0");
    }

    /** Returns an empty string if the process has exited or the entry is not a process. */
    private String readProcFile(String pid, String name) {
      try {
        return files.readPseudoFile("/proc/" + pid + "/" + name);
      } catch (IOException e) {
        return "";
      }
    }
  }

  /** Takes over a volume that was mounted by hand, without unmounting it. */
  private record MountAdopter(NodeFileSystem files, CommandRunner runner) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String FSTAB = "/etc/fstab";

    /** The marker is on a tmpfs, because a reboot completes the adoption too. */
    private static String marker(HostPath mountPoint) {
      return "/run/personal-containers/adopted." + MountUnit.name(mountPoint);
    }

    boolean isIncomplete(HostPath mountPoint) {
      return files.exists(marker(mountPoint));
    }

    /** Runs before the agent's unit is written. */
    void begin(HostPath mountPoint) throws IOException {
      files.write(marker(mountPoint), "");
      String unit = SystemdClient.UNIT_DIRECTORY + MountUnit.name(mountPoint);
      Optional<String> previous = files.read(unit);
      if (previous.isPresent()) {
        files.write(unit + ".before-adoption", previous.get());
      }
      // The directory under the mount is reachable only in another mount namespace. As for a new
      // mount, a failure is ignored.
      runner.run(
          TIMEOUT,
          List.of(
              "systemd-run",
              "--quiet",
              "--wait",
              "--collect",
              "--property=PrivateMounts=yes",
              "sh",
              "-c",
              "umount --lazy \"$$0\" && ! mountpoint -q \"$$0\" && chattr +i \"$$0\"",
              mountPoint.value()));
    }

    /**
     * Runs after the agent's unit is written, so that a power cut cannot leave the node with
     * neither.
     */
    void disableFstabEntry(HostPath mountPoint) throws IOException {
      String text = files.read(FSTAB).orElse("");
      String updated =
          text.replaceAll(
              "(?m)^[ \\t]*[^#\\s]\\S*[ \\t]+" + Pattern.quote(mountPoint.value()) + "/*[ \\t].*$",
              "# Replaced by a mount unit of the Personal Containers agent:\n# $0");
      if (!updated.equals(text)) {
        files.write(FSTAB, updated);
      }
    }

    /**
     * Applies the unit's options to the mount, and stops the brick. The leader starts it again, on
     * a port in the range that the firewall protects.
     */
    void complete(VolumeName volume, HostPath mountPoint) throws IOException {
      runner.runChecked(
          TIMEOUT,
          List.of(
              "mount", "--internal-only", "-o", "remount,bind,nosuid,nodev", mountPoint.value()));
      String brick = "--volfile-id " + volume + "[.]";
      runner.run(TIMEOUT, List.of("pkill", "-f", "--", brick));
      runner.run(TIMEOUT, List.of("pidwait", "-f", "--", brick));
      forget(mountPoint);
    }

    void forget(HostPath mountPoint) throws IOException {
      files.remove(marker(mountPoint));
    }
  }
}
