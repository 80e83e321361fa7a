package org.personalcontainers.gluster.heal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.volume.Gfid;
import org.personalcontainers.gluster.brick.BrickHandles;

/**
 * Restores missing {@linkplain BrickHandles handles}. On a full disk, Gluster can create a file
 * without its handle, and then cannot heal it. A lookup adds the handle only if the brick process
 * has not cached the file.
 */
public final class HandleRestorer {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String PREFIX = "trusted.gfid=0x";

  private final CommandRunner runner;
  private final Path brick;

  /** The GFID is read through this link, because a client can replace the file at any time. */
  private final Path link;

  /** Restorers that can run at the same time in one brick need different link names. */
  public HandleRestorer(CommandRunner runner, Path brick, String linkName) {
    this.runner = runner;
    this.brick = brick;
    this.link = brick.resolve(BrickHandles.METADATA, linkName);
  }

  /** Does nothing unless the file has a GFID and only one link. Never replaces a handle. */
  public void restore(Path relative) {
    try {
      // The link that an interrupted run has left would count as the file's handle.
      Files.deleteIfExists(link);
      if (lacksHandle(relative)) {
        createHandle(brick.resolve(relative));
      }
    } catch (IOException e) {
      // The file was deleted, or it stays pending and the health check reports it.
    }
  }

  /** Follows no symbolic link, because apps can create them. */
  private boolean lacksHandle(Path relative) throws IOException {
    Path file = brick;
    for (Path name : relative) {
      file = file.resolve(name);
      if (Files.isSymbolicLink(file)) {
        return false;
      }
    }
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS).equals(1);
  }

  private void createHandle(Path file) throws IOException {
    Files.createLink(link, file);
    try {
      Optional<Path> handle = readGfid().map(new BrickHandles(brick)::handle);
      if (handle.isPresent() && Files.notExists(handle.get(), LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectories(handle.get().resolve("..").normalize());
        Files.createLink(handle.get(), link);
      }
    } finally {
      Files.delete(link);
    }
  }

  private Optional<Gfid> readGfid() {
    var command = List.of("getfattr", "-h", "-n", "trusted.gfid", "-e", "hex", link.toString());
    return runner.run(TIMEOUT, command) instanceof CommandRunner.Exited(_, String out, _)
        ? out.lines()
            .filter(line -> line.startsWith(PREFIX))
            .map(line -> Gfid.fromHex(line.substring(PREFIX.length())))
            .findFirst()
        : Optional.empty();
  }
}
