package org.personalcontainers.lab.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A node's system disk and brick disk: image files in the pool, attached to loop devices while the
 * node runs as a container.
 */
record NodeDisks(Path directory) {
  static final String SYSTEM_SIZE = DiskSizes.DEFAULT.systemGib() + "G";

  boolean exist() {
    return Files.exists(system()) && Files.exists(brick());
  }

  /** Replaces both disks with new ones. An existing snapshot is kept. */
  void create(Path baseImage, DiskSizes sizes) {
    HostFiles.createDirectory(directory);
    Path newBrick = directory.resolve(".brick.fresh");
    HostCommand.of("truncate", "-s", sizes.brickGib() + "G", newBrick.toString()).runChecked();
    HostCommand.of(
            "mkfs.ext4",
            "-q",
            "-F",
            "-E",
            "lazy_itable_init=0,lazy_journal_init=0",
            newBrick.toString())
        .runChecked();
    configureBarriers(newBrick);
    HostFiles.move(newBrick, brick());
    replaceSystem(baseImage, sizes);
  }

  /** Replaces the system disk with a new one, and keeps the brick disk. */
  void replaceSystem(Path baseImage, DiskSizes sizes) {
    replaceSystem(baseImage);
    configureBarriers(system());
    if (sizes.systemGib() > DiskSizes.DEFAULT.systemGib()) {
      HostCommand.of("resize2fs", "-f", system().toString(), sizes.systemGib() + "G").runChecked();
    }
  }

  /**
   * Without barriers, a sync ends in the host's page cache, which a node's power cut does not
   * clear. With them, it passes through two more file systems and takes ten times as long.
   */
  private static void configureBarriers(Path disk) {
    if (Boolean.getBoolean(RealLab.FAST_DISKS)) {
      HostCommand.of("tune2fs", "-o", "nobarrier", disk.toString()).runChecked();
    }
  }

  /** Takes a crash-consistent snapshot. The journal is replayed when the node boots from it. */
  void takeSnapshot() {
    Path temporary = directory.resolve(".snapshot.fresh");
    DiskPool.copy(system(), temporary);
    HostFiles.move(temporary, snapshot());
  }

  void rewind() {
    replaceSystem(snapshot());
  }

  boolean hasSnapshot() {
    return Files.exists(snapshot());
  }

  String attachSystem() {
    return attach(system());
  }

  String attachBrick() {
    return attach(brick());
  }

  boolean isBrickAttached() {
    return !HostLoopDevices.of(brick()).isEmpty();
  }

  /**
   * Waits until the loop devices are released, which happens shortly after their last user exits.
   */
  void detach() {
    Await.until(
        Duration.ofSeconds(20), "the disks in " + directory + " to be detached", this::tryDetach);
    HostLoopDevices.detachOrphans();
  }

  private boolean tryDetach() {
    List<String> attached =
        List.of(system(), brick()).stream()
            .flatMap(file -> HostLoopDevices.of(file).stream())
            .toList();
    attached.forEach(HostLoopDevices::detach);
    return attached.isEmpty();
  }

  private void replaceSystem(Path source) {
    Path temporary = directory.resolve(".system.fresh");
    DiskPool.copy(source, temporary);
    HostFiles.move(temporary, system());
  }

  /** Debian installs glusterd disabled. The node image enables it, for tests without a cluster. */
  void disableGlusterd() {
    String link = "/etc/systemd/system/multi-user.target.wants/glusterd.service";
    HostCommand.of("debugfs", "-w", "-R", "rm " + link, system().toString()).runChecked();
  }

  private static String attach(Path image) {
    return HostCommand.of("losetup", "-f", "--show", image.toString()).output();
  }

  Path system() {
    return directory.resolve("system.img");
  }

  Path brick() {
    return directory.resolve("brick.img");
  }

  private Path snapshot() {
    return directory.resolve("system.snapshot.img");
  }
}
