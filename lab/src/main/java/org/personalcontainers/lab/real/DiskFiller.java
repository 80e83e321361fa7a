package org.personalcontainers.lab.real;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.value.NodeName;

/** Fills one of a node's disks completely. */
final class DiskFiller {
  private static final int NO_DIRECTORY = 3;
  private static final int NOT_A_DISK = 4;

  /** Allocates most of the space without writing it, so that the disk pool does not grow. */
  private static final String SCRIPT =
      """
      [ -d "$1" ] || exit 3
      [ "$(stat -f -c %T "$1")" = ext2/ext3 ] || exit 4
      free=$(($(stat -f -c '%f * %S' "$1")))
      fallocate -l $free "$1/lab-fill" 2>/dev/null
      for size in 1M 4k 1; do
        dd if=/dev/zero bs=$size of="$1/lab-fill" oflag=append conv=notrunc 2>/dev/null
      done
      sync -f "$1"
      """;

  private DiskFiller() {}

  static String fill(RealNode node, String path) {
    CommandResult result =
        node.command(List.of("sh", "-c", SCRIPT, "fill", path))
            .withTimeout(Duration.ofMinutes(3))
            .run();
    return switch (result.exitCode()) {
      case NO_DIRECTORY -> throw invalidPath(node.name(), path, "is not a directory");
      case NOT_A_DISK -> throw invalidPath(node.name(), path, "is not on one of the node's disks");
      case 0 -> path + "/lab-fill";
      default -> throw new LabException("cannot fill " + path + ": " + result.errorSummary());
    };
  }

  private static LabException invalidPath(NodeName node, String path, String reason) {
    return new LabException.InvalidRequestException(
        path + " on " + node + " " + reason + "; specify a directory on / or /gluster");
  }
}
