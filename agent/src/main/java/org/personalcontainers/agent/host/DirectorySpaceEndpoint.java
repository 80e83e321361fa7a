package org.personalcontainers.agent.host;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;

/** Measures a directory for a few seconds at most. */
public record DirectorySpaceEndpoint() {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  public static AgentRoute route() {
    return AgentRoute.of(
        AgentEndpoints.GET_DIRECTORY_SPACE,
        request -> measure(request.require(AgentEndpoints.DIRECTORY), TIME_LIMIT));
  }

  /** A missing directory is on the disk of its nearest existing parent. */
  public static DirectorySpace measure(HostPath path, Duration limit) throws IOException {
    Path directory = Path.of(path.value());
    Path existing = directory;
    while (Files.notExists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    SizeCounter counter = new SizeCounter(System.nanoTime() + limit.toNanos());
    Files.walkFileTree(directory, counter);
    return new DirectorySpace(
        counter.bytes,
        Files.getFileStore(existing).getUsableSpace(),
        Optional.of(existing.equals(directory)));
  }

  private static final class SizeCounter extends SimpleFileVisitor<Path> {
    private final long deadline;
    private long bytes;

    SizeCounter(long deadline) {
      this.deadline = deadline;
    }

    /** Gluster's own directory has a second link to each file. */
    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      return directory.endsWith(".glusterfs") ? FileVisitResult.SKIP_SUBTREE : next();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      bytes += attributes.size();
      return next();
    }

    /** Clients can delete files during the walk. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      return next();
    }

    private FileVisitResult next() {
      return System.nanoTime() - deadline < 0
          ? FileVisitResult.CONTINUE
          : FileVisitResult.TERMINATE;
    }
  }
}
