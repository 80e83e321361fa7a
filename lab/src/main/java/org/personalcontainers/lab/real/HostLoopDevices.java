package org.personalcontainers.lab.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The host's loop devices, which hold the nodes' disks and the block volumes of container nodes.
 * They are listed through sysfs, because losetup accesses the file of every device, and therefore
 * hangs while any node's Gluster client is frozen.
 */
final class HostLoopDevices {
  /** The kernel omits the mount point from the path once the file's mount is gone. */
  private static final Pattern UNMOUNTED_IMAGE = Pattern.compile("/[^/]+\\.img( \\(deleted\\))?");

  private HostLoopDevices() {}

  /** Returns the devices that the file is attached to. */
  static List<String> of(Path image) {
    if (!Files.exists(image)) {
      return List.of();
    }
    try {
      String file = image.toRealPath().toString();
      return matching(device -> attribute(device, "backing_file").equals(file));
    } catch (IOException e) {
      throw new LabException("cannot resolve " + image + ": " + e, e);
    }
  }

  /**
   * Detaches the block volumes that stopped nodes have left behind. The kernel detaches a mounted
   * volume by itself, but not one that the node was still checking.
   */
  static synchronized void detachOrphans() {
    matching(HostLoopDevices::isOrphan).forEach(HostLoopDevices::detach);
  }

  static void detach(String device) {
    HostCommand.of("losetup", "-d", device).run();
  }

  private static boolean isOrphan(Path device) {
    String file = attribute(device, "backing_file");
    return UNMOUNTED_IMAGE.matcher(file).matches()
        && !Files.exists(Path.of(file))
        && attribute(device, "autoclear").equals("0");
  }

  private static List<String> matching(Predicate<Path> filter) {
    return HostFiles.list(Path.of("/sys/block")).stream()
        .filter(filter)
        .map(device -> "/dev/" + device.getFileName())
        .toList();
  }

  /** Returns an empty string unless the device is an attached loop device. */
  private static String attribute(Path device, String name) {
    return HostFiles.readOrEmpty(device.resolve("loop").resolve(name)).strip();
  }
}
