package org.personalcontainers.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.personalcontainers.agent.docker.ContainerStopper;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.value.DevicePath;

/**
 * Restarts the containers whose device was plugged in again. Their open file is dead, and the
 * device can have another number.
 */
public record RepluggedDeviceRestarter(
    NodeFileSystem files, ContainerStopper containers, Consumer<String> log) {
  /**
   * The runtime wrapper writes one file for each container. A line has the inode of a device or the
   * modification time of a directory, and then its path.
   */
  private static final String STAMPS = "/run/personal-containers-devices/";

  public void run() throws IOException {
    for (String id : files.list(STAMPS)) {
      if (files.read(STAMPS + id).orElse("").lines().anyMatch(this::hasChanged)) {
        List<ContainerStopper.Container> stale =
            containers.running().stream().filter(it -> it.id().equals(id)).toList();
        stale.forEach(it ->
            log.accept("restarting " + it.name() + ", because its device was plugged in again"));
        containers.stop(stale);
        containers.resume(stale);
      }
    }
  }

  /** While a device is missing, the node loses its label, and swarm stops the task. */
  private boolean hasChanged(String line) {
    String[] fields = line.split(" ", 2);
    if (fields.length < 2 || !DevicePath.isValid(fields[1])) {
      return false;
    }
    Path path = files.resolve(fields[1]);
    try {
      Object stamp =
          Files.isDirectory(path)
              ? Files.getLastModifiedTime(path).toInstant().getEpochSecond()
              : Files.getAttribute(path, "unix:ino");
      return !fields[0].equals(stamp.toString());
    } catch (IOException e) {
      return false;
    }
  }
}
