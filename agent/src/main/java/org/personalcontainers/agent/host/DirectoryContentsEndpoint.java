package org.personalcontainers.agent.host;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.status.DirectoryContents;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.gluster.brick.BrickFileWalker;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;

/** Summarizes the directory of a local volume. */
public record DirectoryContentsEndpoint(LinuxHost host) {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(3);

  public AgentRoute route() {
    return AgentRoute.of(
        AgentEndpoints.GET_DIRECTORY_CONTENTS,
        request -> read(request.require(AgentEndpoints.DIRECTORY)));
  }

  private DirectoryContents read(HostPath path) throws IOException {
    if (host.brickRoots().values().stream().flatMap(List::stream).noneMatch(path::isBelow)) {
      throw new AgentErrorException(ErrorCode.NOT_FOUND, path + " does not belong to a volume");
    }
    Counter counter = new Counter();
    BrickFileWalker.walk(Path.of(path.value()), counter);
    return new DirectoryContents(
        counter.files, counter.bytes, counter.lastChange, counter.complete, host.usersOf(path));
  }

  private static final class Counter implements BrickFileWalker.Visitor {
    private final long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
    private long files;
    private long bytes;
    private Optional<Instant> lastChange = Optional.empty();
    private boolean complete = true;

    @Override
    public boolean visit(Path relative, BasicFileAttributes attributes) {
      if (!attributes.isDirectory()) {
        Instant modified = attributes.lastModifiedTime().toInstant();
        files++;
        bytes += attributes.size();
        lastChange = lastChange.filter(modified::isBefore).or(() -> Optional.of(modified));
      }
      complete = System.nanoTime() - deadline < 0;
      return complete;
    }
  }
}
