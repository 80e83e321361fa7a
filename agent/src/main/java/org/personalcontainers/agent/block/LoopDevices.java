package org.personalcontainers.agent.block;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.mount.ImageClient;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.port.BlockDevices;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

/**
 * Mounts the images of block volumes through loop devices. A file in /run records each device from
 * before it is set up until it is known to be gone, so the status never omits one that can write.
 */
public final class LoopDevices implements BlockDevices {
  private static final String STATE_FILE = "/var/lib/personal-containers/agent/blocks.json";
  private static final String RECORDS = "/run/personal-containers/blocks/";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int SET_UP_ATTEMPTS = 3;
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

  private static final Pattern CAPABILITIES = Pattern.compile("CapEff:\\s+(\\w+)");
  private static final int CAP_SYS_RESOURCE = 24;

  /** What survives a reboot. */
  public record BlockState(long closedGeneration, BrickFence fence) {}

  /**
   * A device of this boot.
   *
   * @param store the device number of the block store's mount; the volume is detached when that
   *     mount ends
   * @param errors the file system's count of errors when it was mounted
   * @param client the process ID of the volume's own Gluster client
   * @param sizeBytes the size of the file system, which can be less than that of the device
   */
  public record LoopRecord(
      long generation,
      String device,
      String store,
      long errors,
      Optional<String> client,
      Optional<Long> sizeBytes) {}

  private static final JsonCodec<BlockState> STATE = JsonCodec.stored(BlockState.class);
  private static final JsonCodec<LoopRecord> RECORD = JsonCodec.stored(LoopRecord.class);

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final SystemdClient systemd;
  private final ContainerStopper docker;
  private final BrickFirewall firewall;
  private final AbortedJournalDetector journals;
  private final CachedFact<Boolean> fenceLoaded;

  /** Guards the state file and the attaches in progress. No command runs while it is held. */
  private final Object lock = new Object();

  private final Map<BlockVolumeName, Long> attaching = new HashMap<>();

  public LoopDevices(NodeFileSystem files, CommandRunner runner, Duration cacheTtl) {
    this.files = files;
    this.runner = runner;
    this.systemd = new SystemdClient(runner);
    this.docker = new ContainerStopper(files.resolve("/run/docker.sock"));
    this.firewall = new BrickFirewall(files, runner);
    this.journals = new AbortedJournalDetector(files, runner);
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
        attaching.forEach((volume, generation) ->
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
    journals.check(volume, record.device());
    File space = files.resolve(volume.mountPoint().value()).toFile();
    long total = space.getTotalSpace();
    if (total == 0) {
      throw new IOException("cannot read the size of " + volume.mountPoint());
    }

    long size =
        record.sizeBytes().isPresent() ? record.sizeBytes().get() : device(record).sizeBytes();
    return new BlockStatus.Device(
        record.generation(), BlockStatus.State.MOUNTED, size, usedPercent(space));
  }

  private static int usedPercent(File space) {
    return (int) (100 - 100 * space.getUsableSpace() / Math.max(1, space.getTotalSpace())) / 5 * 5;
  }

  /** Returns a cheap value that changes as the volumes fill, so that they grow in time. */
  public static List<Integer> usage(Path root) {
    File[] volumes =
        root.resolve(BlockVolumeName.MOUNT_ROOT.value().substring(1)).toFile().listFiles();
    return volumes == null
        ? List.of()
        : Stream.of(volumes).sorted().map(LoopDevices::usedPercent).toList();
  }

  private boolean isWritable(BlockVolumeName volume, LoopRecord record) throws IOException {
    return storeDevice().equals(Optional.of(record.store()))
        && record.client().stream().allMatch(client(volume)::isRunning)
        && mountAt(volume.mountPoint())
            .filter(mount -> mount.source().equals(record.device()) && !mount.isReadOnly())
            .isPresent()
        && fileSystem(record).errors() == record.errors();
  }

  @Override
  public DaemonResult attach(
      BlockVolumeName volume,
      long generation,
      Optional<Long> createBytes,
      DirtyShards dirty,
      Optional<HostPath> savedShards) {
    return attempt(() -> {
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
        return attachImage(volume, generation, createBytes, dirty, savedShards);
      } finally {
        synchronized (lock) {
          attaching.remove(volume);
        }
      }
    });
  }

  /** Ends the volume's Gluster client and device again, unless the volume is mounted. */
  private DaemonResult attachImage(
      BlockVolumeName volume,
      long generation,
      Optional<Long> createBytes,
      DirtyShards dirty,
      Optional<HostPath> savedShards)
      throws IOException {
    Optional<String> store = storeDevice();
    if (store.isEmpty()) {
      return new DaemonResult.Busy("volume " + BlockVolumeName.STORE + " is not mounted");
    }
    try {
      Set<NodeName> fenced = state().fence().nodes();
      if (!fenced.isEmpty()) {
        firewall.refuseGlusterdBriefly();
      }
      String client = client(volume).start(fenced);
      ImageFile image = image(volume);
      if (!image.exists()) {
        DaemonResult created =
            createBytes.isEmpty()
                ? new DaemonResult.Rejected("the image " + volume.image() + " is missing")
                : image.create(generation, createBytes.get());
        if (!(created instanceof DaemonResult.Done)) {
          return created;
        }
      }
      LoopRecord record = setUp(volume, generation, store.get(), client);
      // An image from before sharding is also safe if the device sends no requests to zero a range.
      boolean discardIsOff = device(record).tune();
      if (!image.refusesToZeroRanges()
          && (!discardIsOff || device(record).sizeBytes() <= BlockVolumeName.SHARD_BYTES)) {
        return ImageFile.notSharding();
      }
      device(record).rewriteShards(dirty, savedShards);
      DaemonResult checked = prepareFileSystem(volume, record);
      if (checked instanceof DaemonResult.Done) {
        mount(volume, record);
        recordMounted(volume, record, fileSystem(record).errors());
      }
      return checked;
    } finally {
      Optional<LoopRecord> record = record(volume);
      if (record.isEmpty()) {
        client(volume).stop();
      } else if (!isWritable(volume, record.get())) {
        tearDown(volume, record.get(), false);
      }
    }
  }

  private LoopDevice device(LoopRecord record) {
    return new LoopDevice(files, runner, record.device());
  }

  private Ext4FileSystem fileSystem(LoopRecord record) {
    return new Ext4FileSystem(files, runner, record.device());
  }

  private ImageClient client(BlockVolumeName volume) {
    return new ImageClient(files, runner, volume);
  }

  /** An earlier version of the agent attached the volume through the block store's own mount. */
  private ImageFile image(BlockVolumeName volume) throws IOException {
    return new ImageFile(
        runner,
        mountAt(volume.clientMount()).isPresent()
            ? client(volume).image()
            : volume.image().value());
  }

  private void recordMounted(BlockVolumeName volume, LoopRecord record, long errors)
      throws IOException {
    files.write(
        RECORDS + volume,
        RECORD.writePretty(
            new LoopRecord(
                record.generation(),
                record.device(),
                record.store(),
                errors,
                record.client(),
                fileSystem(record).sizeBytes())));
  }

  /** Synchronized, so that two volumes do not choose the same free device. */
  private synchronized LoopRecord setUp(
      BlockVolumeName volume, long generation, String store, String client) throws IOException {
    for (int attempt = 1; ; attempt++) {
      LoopRecord record =
          new LoopRecord(
              generation,
              run("losetup", "--find").strip(),
              store,
              0,
              Optional.of(client),
              Optional.empty());
      files.write(RECORDS + volume, RECORD.writePretty(record));
      try {
        run(
            "losetup",
            "--direct-io=on",
            "--sector-size",
            "4096",
            record.device(),
            client(volume).image());
      } catch (IOException e) {
        // Another program can take the free device first. So can a node that shares the kernel.
        if (attempt < SET_UP_ATTEMPTS && device(record).isBackedByOtherThan(volume)) {
          continue;
        }
        throw e;
      }
      if (!device(record).usesDirectIo()) {
        throw new IOException("the kernel does not use direct I/O for " + volume.image());
      }
      return record;
    }
  }

  /**
   * Checks the file system, and completes a growth that this node cannot do while it is mounted.
   */
  private DaemonResult prepareFileSystem(BlockVolumeName volume, LoopRecord record)
      throws IOException {
    long size = fileSystem(record).sizeBytes().orElse(0L);
    if (device(record).sizeBytes() < size) {
      // The bricks can disagree on the size after a crash during a growth. The shards are there.
      image(volume).setSize(size);
      device(record).updateSize();
    }
    boolean grows =
        size > 0
            && device(record).sizeBytes() - size >= BlockVolumeName.SHARD_BYTES
            && !resizesMountedVolumes();
    DaemonResult checked = fileSystem(record).check(volume, grows);
    if (grows && checked instanceof DaemonResult.Done) {
      image(volume).extend(size, device(record).sizeBytes());
      fileSystem(record).grow();
    }
    return checked;
  }

  @Override
  public boolean resizesMountedVolumes() {
    try {
      return CAPABILITIES
          .matcher(files.readPseudoFile("/proc/1/status"))
          .results()
          .allMatch(mask -> new BigInteger(mask.group(1), 16).testBit(CAP_SYS_RESOURCE));
    } catch (IOException unknown) {
      return true;
    }
  }

  /** A device that is deleted while in use goes away with its last mount, also at shutdown. */
  private void mount(BlockVolumeName volume, LoopRecord record) throws IOException {
    if (!files.read(DROP_IN).equals(Optional.of(DROP_IN_TEXT))) {
      files.write(DROP_IN, DROP_IN_TEXT);
      systemd.daemonReload();
    }
    files.createPrivateDirectory(BlockVolumeName.MOUNT_ROOT.value());
    files.createDirectories(volume.mountPoint().value());
    run("mount", "-t", "ext4", "-o", MOUNT_OPTIONS, record.device(), volume.mountPoint().value());
    run("losetup", "--detach", record.device());
    files.createDirectories(volume.dataDirectory().value());
  }

  @Override
  public DaemonResult detach(Optional<BlockVolumeName> volume, long generation) {
    return attempt(() -> {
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
    if (device(record).isBackedBy(volume)) {
      for (MountTable.MountEntry mount : mounts()) {
        if (mount.source().equals(record.device())
            && (dockerIsDown || mount.point().equals(volume.mountPoint().value()))) {
          run("umount", mount.point());
        }
      }
    }
    // This also removes the mount from containers that have a copy of the host's mounts.
    files.remove(volume.mountPoint().value());
    if (device(record).isBackedBy(volume)) {
      runner.run(TIMEOUT, List.of("losetup", "--detach", record.device()));
    }
    if (device(record).isBackedBy(volume)) {
      throw new IOException(record.device() + " of volume " + volume + " is still in use");
    }
    client(volume).stop();
    files.remove(RECORDS + volume);
  }

  @Override
  public DaemonResult grow(BlockVolumeName volume, long generation, long sizeBytes) {
    return attempt(() -> {
      Optional<LoopRecord> record =
          record(volume).filter(found -> found.generation() == generation);
      if (record.isEmpty() || !isWritable(volume, record.get())) {
        return new DaemonResult.Outdated("volume " + volume + " is not mounted on this node");
      }
      long size =
          fileSystem(record.get())
              .sizeBytes()
              .orElseThrow(() -> new IOException("cannot read the size of volume " + volume));
      if (size < sizeBytes) {
        DaemonResult extended = image(volume).extend(size, sizeBytes);
        if (!(extended instanceof DaemonResult.Done)) {
          return extended;
        }
        if (!resizesMountedVolumes()) {
          return attachAgain(volume, record.get());
        }
        device(record.get()).updateSize();
        fileSystem(record.get()).grow();
      }
      recordMounted(volume, record.get(), record.get().errors());
      return new DaemonResult.Done();
    });
  }

  /** The volume counts as attaching meanwhile, so that the leader does not take it away. */
  private DaemonResult attachAgain(BlockVolumeName volume, LoopRecord record) throws IOException {
    synchronized (lock) {
      attaching.put(volume, record.generation());
    }
    try {
      if (!docker.using(volume.dockerVolume()).isEmpty()
          || !runner.run(TIMEOUT, List.of("umount", volume.mountPoint().value())).succeeded()) {
        return new DaemonResult.Rejected(
            "this node cannot resize a mounted file system, so it grows when it is attached again");
      }
      tearDown(volume, record, false);
      return attachImage(
          volume, record.generation(), Optional.empty(), DirtyShards.NONE, Optional.empty());
    } finally {
      synchronized (lock) {
        attaching.remove(volume);
      }
    }
  }

  /** The fence is reported only after it is saved, loaded, and has ended the connections. */
  @Override
  public DaemonResult fence(BrickFence fence) {
    return attempt(() -> {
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

  private String run(String... argv) throws IOException {
    return runner.runChecked(TIMEOUT, List.of(argv));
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
