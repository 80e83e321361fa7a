package org.personalcontainers.agent.block;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.BlockVolumeName;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;

/**
 * Mounts the images of block volumes through loop devices. A file in /run records each device from
 * before it is set up until it is known to be gone, so the status never omits one that can write.
 */
public final class LoopDevices implements BlockDevices {
  private static final String STATE_FILE = "/var/lib/personal-containers/agent/blocks.json";
  private static final String RECORDS = "/run/personal-containers/blocks/";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(30);
  private static final String MOUNT_OPTIONS =
      "_netdev,noatime,nosuid,nodev,errors=remount-ro,data_err=abort";

  /** Applies to all mounts of block volumes. They end after Docker, and before the block store. */
  private static final String DROP_IN =
      SystemdClient.UNIT_DIRECTORY
          + "var-lib-personal\\x2dcontainers\\x2dstorage-volumes-.mount.d/order.conf";

  private static final String DROP_IN_TEXT =
      """
      # Written by the Personal Containers agent; changes are overwritten.
      [Unit]
      After=var-lib-personal\\x2dcontainers\\x2dstorage-blocks.mount
      Before=docker.service
      """;

  /** Stays free on the bricks, because other volumes can share their disks. */
  private static final long RESERVE_BYTES = 512L << 20;

  /** What survives a reboot. */
  public record BlockState(long closedGeneration, BrickFence fence) {}

  /**
   * A device of this boot.
   *
   * @param store the device number of the block store's mount; the image is lost with that mount
   * @param errors the file system's count of errors when it was mounted
   */
  public record LoopRecord(long generation, String device, String store, long errors) {}

  private static final JsonCodec<BlockState> STATE = JsonCodec.stored(BlockState.class);
  private static final JsonCodec<LoopRecord> RECORD = JsonCodec.stored(LoopRecord.class);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final SystemdClient commands;
  private final ContainerStopper docker;
  private final BrickFirewall firewall;
  private final CachedFact<Boolean> fenceLoaded;

  /** Guards the state file and the attaches in progress. No command runs while it is held. */
  private final Object lock = new Object();

  private final Map<BlockVolumeName, Long> attaching = new HashMap<>();

  public LoopDevices(NodeFileSystem files, CommandRunner runner, Duration cacheTtl) {
    this.files = files;
    this.runner = runner;
    this.commands = new SystemdClient(runner);
    this.docker = new ContainerStopper(files.resolve("/run/docker.sock"));
    this.firewall = new BrickFirewall(files, runner);
    this.fenceLoaded =
        new CachedFact<>(cacheTtl, System::nanoTime, () -> Fact.known(firewall.isLoaded()));
  }

  @Override
  public Fact<BlockStatus> status() {
    try {
      BlockState state;
      SortedMap<BlockVolumeName, BlockStatus.Device> devices = new TreeMap<>();
      synchronized (lock) {
        state = state();
        attaching.forEach(
            (volume, generation) ->
                devices.put(
                    volume, new BlockStatus.Device(generation, BlockStatus.State.ATTACHING, 0, 0)));
        for (String name : files.list(RECORDS)) {
          if (!name.startsWith(".") && !devices.containsKey(new BlockVolumeName(name))) {
            BlockVolumeName volume = new BlockVolumeName(name);
            Optional<LoopRecord> record = record(volume);
            if (record.isPresent()) {
              devices.put(volume, observe(volume, record.get()));
            }
          }
        }
      }
      boolean enforced =
          state.fence().nodes().isEmpty() || fenceLoaded.get().equals(Fact.known(true));
      return Fact.known(
          new BlockStatus(state.closedGeneration(), devices, state.fence(), enforced));
    } catch (IOException | DecodeException e) {
      return Fact.unknown("cannot read the block volumes: " + e.getMessage());
    }
  }

  /** Reads only what the kernel has in memory, so a hung block store cannot block it. */
  private BlockStatus.Device observe(BlockVolumeName volume, LoopRecord record) throws IOException {
    if (!isWritable(volume, record)) {
      return new BlockStatus.Device(record.generation(), BlockStatus.State.FAILED, 0, 0);
    }
    File space = files.resolve(volume.mountPoint().value()).toFile();
    long total = space.getTotalSpace();
    if (total == 0) {
      throw new IOException("cannot read the size of " + volume.mountPoint());
    }
    long used = 100 - 100 * space.getUsableSpace() / total;
    long size = 512 * Long.parseLong(files.readPseudoFile(sysfs(record, "size")).strip());
    // After an interrupted growth the device is larger than its file system, and the step must
    // repeat.
    boolean resized = total > size / 4 * 3;
    return new BlockStatus.Device(
        record.generation(), BlockStatus.State.MOUNTED, resized ? size : total, (int) used / 5 * 5);
  }

  private boolean isWritable(BlockVolumeName volume, LoopRecord record) throws IOException {
    return storeDevice().equals(Optional.of(record.store()))
        && mountAt(volume.mountPoint())
            .filter(mount -> mount.source().equals(record.device()) && !mount.isReadOnly())
            .isPresent()
        && errors(record) == record.errors();
  }

  /** On Linux 6.12 to 6.14, the mount options do not show that ext4 has stopped after an error. */
  private long errors(LoopRecord record) throws IOException {
    String count = record.device().replace("/dev/", "/sys/fs/ext4/") + "/errors_count";
    return Long.parseLong(files.readPseudoFile(count).strip());
  }

  @Override
  public DaemonResult attach(BlockVolumeName volume, long generation, Optional<Long> createBytes) {
    return attempt(
        () -> {
          synchronized (lock) {
            Optional<LoopRecord> existing = record(volume);
            if (existing.isPresent()
                && existing.get().generation() == generation
                && isWritable(volume, existing.get())) {
              return new DaemonResult.Done();
            }
            if (generation <= state().closedGeneration()
                || existing.isPresent()
                || attaching.containsKey(volume)) {
              return new DaemonResult.Outdated(
                  "volume " + volume + " was detached from this node, or has a device");
            }
            attaching.put(volume, generation);
          }
          try {
            return attachImage(volume, generation, createBytes);
          } finally {
            synchronized (lock) {
              attaching.remove(volume);
            }
          }
        });
  }

  private DaemonResult attachImage(
      BlockVolumeName volume, long generation, Optional<Long> createBytes) throws IOException {
    Optional<String> store = storeDevice();
    if (store.isEmpty()) {
      return new DaemonResult.Busy("volume " + BlockVolumeName.STORE + " is not mounted");
    }
    String image = volume.image().value();
    // Unlike a test for the file, this fails if the block store returns an error.
    if (run("find", BlockVolumeName.STORE_MOUNT.value(), "-maxdepth", "1", "-name", volume + ".img")
        .isBlank()) {
      Optional<DaemonResult> refusal =
          createBytes.isEmpty()
              ? Optional.of(new DaemonResult.Rejected("the image " + image + " is missing"))
              : checkSpace(createBytes.get());
      if (refusal.isPresent()) {
        return refusal.get();
      }
      create(image, generation, createBytes.orElseThrow());
    }
    LoopRecord record = setUp(volume, generation, store.get());
    try {
      DaemonResult checked = check(volume, record);
      if (checked instanceof DaemonResult.Done) {
        mount(volume, record);
        record = new LoopRecord(generation, record.device(), record.store(), errors(record));
        files.write(RECORDS + volume, RECORD.writePretty(record));
      }
      return checked;
    } finally {
      if (!isWritable(volume, record)) {
        tearDown(volume, record, false);
      }
    }
  }

  /** Formats another file and links it, because a link never replaces an existing image. */
  private void create(String image, long generation, long bytes) throws IOException {
    String temporary = image + ".new-" + generation;
    run("chmod", "700", BlockVolumeName.STORE_MOUNT.value());
    // After a crash, such a file can be a second name of an image, so it is never reused.
    run("sh", "-c", "rm -f -- \"$1\".new-*", "sh", image);
    try {
      run("fallocate", "--length", Long.toString(bytes), temporary);
      run(
          "mkfs.ext4",
          "-q",
          "-T",
          "default",
          "-b",
          "4096",
          // One inode for each block, so that small files cannot fill a volume before it grows.
          "-i",
          "4096",
          "-m",
          "0",
          "-E",
          "nodiscard,assume_storage_prezeroed=1",
          temporary);
      run("sync", temporary);
      run("ln", temporary, image);
      run("sync", BlockVolumeName.STORE_MOUNT.value());
    } finally {
      runner.run(TIMEOUT, List.of("rm", "-f", temporary));
    }
  }

  /** Gluster reports the free space of the fullest brick. */
  private Optional<DaemonResult> checkSpace(long bytes) throws IOException {
    String[] fields =
        run("stat", "--file-system", "--format=%a %S", BlockVolumeName.STORE_MOUNT.value())
            .strip()
            .split(" ", -1);
    long free = Long.parseLong(fields[0]) * Long.parseLong(fields[1]);
    return free - RESERVE_BYTES >= bytes
        ? Optional.empty()
        : Optional.of(
            new DaemonResult.Rejected(
                "the bricks of volume %s have less than %s free"
                    .formatted(BlockVolumeName.STORE, ByteSizes.format(bytes + RESERVE_BYTES))));
  }

  /** Synchronized, so that two volumes do not choose the same free device. */
  private synchronized LoopRecord setUp(BlockVolumeName volume, long generation, String store)
      throws IOException {
    LoopRecord record = new LoopRecord(generation, run("losetup", "--find").strip(), store, 0);
    files.write(RECORDS + volume, RECORD.writePretty(record));
    try {
      run(
          "losetup",
          "--direct-io=on",
          "--sector-size",
          "4096",
          record.device(),
          volume.image().value());
      if (!files.readPseudoFile(sysfs(record, "loop/dio")).strip().equals("1")) {
        throw new IOException("the kernel does not use direct I/O for " + volume.image());
      }
    } catch (IOException e) {
      tearDown(volume, record, false);
      throw e;
    }
    // Otherwise fstrim would give the image's reserved space back to the bricks.
    runner.run(TIMEOUT, List.of("tee", sysfs(record, "queue/discard_max_bytes")), "0");
    return record;
  }

  /** Exit codes 1 and 2 mean that e2fsck repaired something, and 4 that errors remain. */
  private DaemonResult check(BlockVolumeName volume, LoopRecord record) throws IOException {
    return switch (runner.run(CHECK_TIMEOUT, List.of("e2fsck", "-p", record.device()))) {
      case CommandRunner.Exited(int code, _, _) when code < 4 -> new DaemonResult.Done();
      case CommandRunner.Exited(_, String output, String errors) -> {
        // Throws if the block store is the cause, so that the step is repeated.
        run("dd", "if=" + record.device(), "of=/dev/null", "bs=4096", "count=1", "iflag=direct");
        List<String> lines = (output + errors).lines().filter(line -> !line.isBlank()).toList();
        yield new DaemonResult.Rejected(
            "e2fsck cannot repair volume %s: %s"
                .formatted(volume, String.join(" ", lines.subList(0, Math.min(3, lines.size())))));
      }
      case CommandRunner.Failed failed -> new DaemonResult.Indeterminate(failed.reason());
    };
  }

  /** A device that is deleted while in use goes away with its last mount, also at shutdown. */
  private void mount(BlockVolumeName volume, LoopRecord record) throws IOException {
    if (!files.read(DROP_IN).equals(Optional.of(DROP_IN_TEXT))) {
      files.write(DROP_IN, DROP_IN_TEXT);
      commands.daemonReload();
    }
    files.createPrivateDirectory(BlockVolumeName.MOUNT_ROOT.value());
    files.createDirectories(volume.mountPoint().value());
    run("mount", "-t", "ext4", "-o", MOUNT_OPTIONS, record.device(), volume.mountPoint().value());
    run("losetup", "--detach", record.device());
    files.createDirectories(volume.dataDirectory().value());
  }

  @Override
  public DaemonResult detach(Optional<BlockVolumeName> volume, long generation) {
    return attempt(
        () -> {
          Optional<LoopRecord> record;
          synchronized (lock) {
            BlockState state = state();
            if (generation > state.closedGeneration()) {
              save(new BlockState(generation, state.fence()));
            }
            if (volume.filter(attaching::containsKey).isPresent()) {
              return new DaemonResult.Busy("the volume is being attached");
            }
            record = volume.isEmpty() ? Optional.empty() : record(volume.get());
          }
          if (volume.isPresent()
              && record.filter(found -> found.generation() <= generation).isPresent()) {
            tearDown(volume.get(), record.orElseThrow(), !stopContainers(volume.get()));
          }
          return new DaemonResult.Done();
        });
  }

  /** Returns whether Docker responded. */
  private boolean stopContainers(BlockVolumeName volume) {
    try {
      docker.stop(docker.using(volume.dockerVolume()));
      return true;
    } catch (IOException dockerIsDown) {
      // A container that still runs keeps the device, and the detach fails.
      return false;
    }
  }

  /**
   * Keeps the record unless the kernel no longer has the device. A running Docker must remove its
   * own mount; otherwise it would give its next container the empty directory below.
   */
  private void tearDown(BlockVolumeName volume, LoopRecord record, boolean dockerIsDown)
      throws IOException {
    if (isSetUp(volume, record)) {
      for (MountTable.MountEntry mount : mounts()) {
        if (mount.source().equals(record.device())
            && (dockerIsDown || mount.point().equals(volume.mountPoint().value()))) {
          run("umount", mount.point());
        }
      }
    }
    // This also removes the mount from containers that have a copy of the host's mounts.
    files.remove(volume.mountPoint().value());
    if (isSetUp(volume, record)) {
      runner.run(TIMEOUT, List.of("losetup", "--detach", record.device()));
    }
    if (isSetUp(volume, record)) {
      throw new IOException(record.device() + " of volume " + volume + " is still in use");
    }
    files.remove(RECORDS + volume);
  }

  /** The kernel can have given the device to another file since it was recorded. */
  private boolean isSetUp(BlockVolumeName volume, LoopRecord record) throws IOException {
    try {
      return files
          .readPseudoFile(sysfs(record, "loop/backing_file"))
          .contains("/" + volume + ".img");
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  @Override
  public DaemonResult grow(BlockVolumeName volume, long generation, long sizeBytes) {
    return attempt(
        () -> {
          Optional<LoopRecord> record =
              record(volume).filter(found -> found.generation() == generation);
          if (record.isEmpty() || !isWritable(volume, record.get())) {
            return new DaemonResult.Outdated("volume " + volume + " is not mounted on this node");
          }
          long missing =
              sizeBytes
                  - Long.parseLong(run("stat", "--format=%s", volume.image().value()).strip());
          if (missing > 0) {
            Optional<DaemonResult> refusal = checkSpace(missing);
            if (refusal.isPresent()) {
              return refusal.get();
            }
            run(
                "fallocate",
                "--offset",
                Long.toString(sizeBytes - missing),
                "--length",
                Long.toString(missing),
                volume.image().value());
            run("sync", volume.image().value());
          }
          run("losetup", "--set-capacity", record.get().device());
          commands.runChecked(CHECK_TIMEOUT, List.of("resize2fs", record.get().device()), "");
          return new DaemonResult.Done();
        });
  }

  /** The fence is reported only after it is saved, loaded, and has ended the connections. */
  @Override
  public DaemonResult fence(BrickFence fence) {
    return attempt(
        () -> {
          if (fence.generation() < state().fence().generation()) {
            return new DaemonResult.Outdated("this node has a newer fence");
          }
          firewall.write(fence);
          fenceLoaded.invalidate();
          if (!fence.nodes().isEmpty() && !firewall.disconnect(fence)) {
            return new DaemonResult.Busy("a fenced node is still connected to the brick");
          }
          synchronized (lock) {
            save(new BlockState(state().closedGeneration(), fence));
          }
          return new DaemonResult.Done();
        });
  }

  private BlockState state() throws IOException {
    return files
        .read(STATE_FILE)
        .map(text -> STATE.read(text.getBytes(UTF_8)))
        .orElse(new BlockState(0, BrickFence.NONE));
  }

  private void save(BlockState state) throws IOException {
    files.write(STATE_FILE, STATE.writePretty(state));
  }

  private Optional<LoopRecord> record(BlockVolumeName volume) throws IOException {
    return files.read(RECORDS + volume).map(text -> RECORD.read(text.getBytes(UTF_8)));
  }

  private Optional<String> storeDevice() throws IOException {
    return mountAt(BlockVolumeName.STORE_MOUNT)
        .filter(mount -> mount.type().equals(MountTable.GLUSTER))
        .map(MountTable.MountEntry::device);
  }

  private Optional<MountTable.MountEntry> mountAt(HostPath point) throws IOException {
    return mounts().stream().filter(mount -> mount.point().equals(point.value())).findFirst();
  }

  private Collection<MountTable.MountEntry> mounts() throws IOException {
    return MountTable.parse(files.readPseudoFile("/proc/1/mountinfo")).visible();
  }

  private static String sysfs(LoopRecord record, String attribute) {
    return record.device().replace("/dev/", "/sys/block/") + "/" + attribute;
  }

  private String run(String... argv) throws IOException {
    return commands.runChecked(TIMEOUT, List.of(argv), "");
  }

  private interface Change {
    DaemonResult run() throws IOException;
  }

  private static DaemonResult attempt(Change change) {
    try {
      return change.run();
    } catch (IOException | DecodeException e) {
      return new DaemonResult.Indeterminate(String.valueOf(e.getMessage()));
    }
  }
}
