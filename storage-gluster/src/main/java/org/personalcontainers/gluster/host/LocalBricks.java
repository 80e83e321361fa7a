package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.spec.NodeName;

/**
 * Checks and syncs this node's brick directories. A forced Gluster command silently reuses a
 * directory on another node that already has a volume-id xattr, so each node checks its own.
 */
record LocalBricks(NodeName node, CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

  /** Returns a failure if one of the local directories cannot be used as a new brick. */
  Optional<DaemonResult> findBlocker(List<BrickLocation> locations) {
    return locations.stream()
        .filter(location -> location.node().equals(node))
        .flatMap(location -> findBlocker(location).stream())
        .findFirst();
  }

  /**
   * Syncs the volume-id xattrs to disk. Gluster does not, and a brick that loses its xattr in a
   * power cut never starts again.
   */
  DaemonResult syncAfter(DaemonResult result, List<BrickLocation> locations) {
    if (result instanceof DaemonResult.Done) {
      locations.stream()
          .filter(location -> location.node().equals(node))
          .forEach(
              location -> runner.run(SYNC_TIMEOUT, List.of("sync", "-f", location.path().value())));
    }
    return result;
  }

  private Optional<DaemonResult> findBlocker(BrickLocation location) {
    String path = location.path().value();
    List<String> find = List.of("find", path, "-maxdepth", "0", "-type", "d", "-empty");
    return switch (runner.run(TIMEOUT, find)) {
      case CommandRunner.Exited(int exit, String out, String err) ->
          out.strip().equals(path)
              ? Optional.empty()
              : Optional.of(
                  new DaemonResult.Rejected(
                      path
                          + " is not an empty directory"
                          + (err.isBlank() ? "" : ": " + err.strip())));
      case CommandRunner.Aborted(String reason) ->
          Optional.of(new DaemonResult.Indeterminate(reason));
      case CommandRunner.NotStarted(String reason) ->
          Optional.of(new DaemonResult.Indeterminate(reason));
    };
  }
}
