package org.personalcontainers.gluster.brick;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.core.volume.VolumeFilePath;

/**
 * Finds files by GFID in a brick directory. The handle of a directory is a symbolic link that names
 * its parent; the handle of any other file is a hard link.
 */
public record BrickHandles(Path brick) {
  public static final String METADATA = ".glusterfs";

  /** Has an entry for each file that another brick lacks. Writes in progress use another index. */
  public static final String HEAL_INDEX = METADATA + "/indices/xattrop";

  private static final Gfid ROOT = new Gfid("00000000-0000-0000-0000-000000000001");
  private static final int MAX_DEPTH = 2048;

  /** Returns the directory, or the handle of another file. It may not exist. */
  public Path locate(Gfid gfid) throws IOException {
    Optional<VolumeFilePath> directory = directoryPath(gfid);
    return directory.isPresent() ? RawPaths.resolve(brick, directory.get()) : handle(gfid);
  }

  /** Returns empty unless the brick has this directory. */
  Optional<VolumeFilePath> directoryPath(Gfid gfid) throws IOException {
    Deque<VolumeFilePath> names = new ArrayDeque<>();
    for (Gfid current = gfid; !current.equals(ROOT); ) {
      Path handle = handle(current);
      if (names.size() == MAX_DEPTH
          || !Files.isSymbolicLink(handle)
          || !Files.getAttribute(handle, "unix:nlink", LinkOption.NOFOLLOW_LINKS).equals(1)) {
        return Optional.empty();
      }
      // The target is ../../ab/cd/PARENT/NAME.
      Path target = Files.readSymbolicLink(handle);
      if (target.getNameCount() != 6 || !Gfid.isValid(target.getName(4).toString())) {
        return Optional.empty();
      }
      names.addFirst(RawPaths.name(target));
      current = new Gfid(target.getName(4).toString());
    }
    return Optional.of(names.stream().reduce(new VolumeFilePath("/"), VolumeFilePath::append));
  }

  public Path handle(Gfid gfid) {
    String id = gfid.value();
    return brick.resolve(METADATA, id.substring(0, 2), id.substring(2, 4), id);
  }
}
