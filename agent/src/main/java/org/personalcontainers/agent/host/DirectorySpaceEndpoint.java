package org.personalcontainers.agent.host;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Handles GET /v1/directory-space, which measures a directory for a few seconds at most. */
public record DirectorySpaceEndpoint() implements RequestHandler {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

  @Override
  public ServerResponse handle(ServerRequest request) {
    try {
      HostPath path = new HostPath(request.query().getOrDefault("path", ""));
      return ServerResponse.json(
          JsonCodec.of(DirectorySpace.class).write(measure(path, TIME_LIMIT)));
    } catch (IOException | InvalidValueException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, "cannot measure the directory: " + e);
    }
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
    return new DirectorySpace(counter.bytes, Files.getFileStore(existing).getUsableSpace());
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
