package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.agent.mount.MountTable;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.VolumeName;

/**
 * Finds this node's bricks that were created by hand, in glusterd's own files. Nothing is written
 * in or next to such a brick, because it can be the top directory of a disk.
 */
record AdoptedBricks(NodeFileSystem files) {
  private static final String GLUSTERD = "/var/lib/glusterd/";

  /** Returns the directory of each volume's brick. */
  SortedMap<VolumeName, HostPath> find() throws IOException {
    SortedMap<VolumeName, HostPath> bricks = new TreeMap<>();
    for (String volume : files.list(GLUSTERD + "vols")) {
      String directory = GLUSTERD + "vols/" + volume + "/bricks/";
      for (String name : files.isDirectory(directory) ? files.list(directory) : List.<String>of()) {
        // The file name is HOST:PATH with hyphens for slashes.
        if (!name.replaceFirst("[0-9]+$", "").endsWith("-" + volume + "-brick.")
            && !name.endsWith(".tmp")) {
          localPath(directory + name)
              .ifPresent(
                  path ->
                      BrickDirectories.volume(volume).ifPresent(valid -> bricks.put(valid, path)));
        }
      }
    }
    return bricks;
  }

  private Optional<HostPath> localPath(String brickFile) throws IOException {
    String brick = files.read(brickFile).orElse("");
    Optional<String> self = value(files.read(GLUSTERD + "glusterd.info").orElse(""), "UUID=");
    return value(brick, "uuid=").equals(self)
        ? value(brick, "path=").flatMap(MountTable::parsePath)
        : Optional.empty();
  }

  private static Optional<String> value(String text, String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(key.length()))
        .findFirst();
  }
}
