package org.personalcontainers.agent.block;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.BlockVolumeName;

/** The file system of a block volume, on its loop device. */
record Ext4FileSystem(NodeFileSystem files, CommandRunner runner, String device) {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(30);
  private static final Pattern BLOCK_COUNT = Pattern.compile("(?m)^Block count: +(\\d+)$");
  private static final int BLOCK_BYTES = 4096;

  /** Returns empty if the superblock cannot be read. */
  Optional<Long> sizeBytes() {
    return runner.run(TIMEOUT, List.of("dumpe2fs", "-h", device))
            instanceof CommandRunner.Exited(_, String output, _)
        ? BLOCK_COUNT
            .matcher(output)
            .results()
            .findFirst()
            .map(count -> BLOCK_BYTES * Long.parseLong(count.group(1)))
        : Optional.empty();
  }

  /** On Linux 6.12 to 6.14, the mount options do not show that ext4 has stopped after an error. */
  long errors() throws IOException {
    String count = device.replace("/dev/", "/sys/fs/ext4/") + "/errors_count";
    return Long.parseLong(files.readPseudoFile(count).strip());
  }

  /** Exit codes 1 and 2 mean that e2fsck repaired something, and 4 that errors remain. */
  DaemonResult check(BlockVolumeName volume, boolean fully) throws IOException {
    return switch (runner.run(CHECK_TIMEOUT, List.of("e2fsck", fully ? "-fp" : "-p", device))) {
      case CommandRunner.Exited(int code, _, _) when code < 4 -> new DaemonResult.Done();
      case CommandRunner.Exited(_, String output, String errors) -> {
        // This read throws if the storage is unavailable, and the attach is then retried.
        run(TIMEOUT, "dd", "if=" + device, "of=/dev/null", "bs=4096", "count=1", "iflag=direct");
        List<String> lines = (output + errors).lines().filter(line -> !line.isBlank()).toList();
        yield new DaemonResult.Rejected(
            "e2fsck cannot repair volume %s: %s"
                .formatted(volume, String.join(" ", lines.subList(0, Math.min(3, lines.size())))));
      }
      case CommandRunner.Failed failed -> new DaemonResult.Indeterminate(failed.reason());
    };
  }

  /** Makes the file system as large as its device. */
  void grow() throws IOException {
    run(CHECK_TIMEOUT, "resize2fs", device);
  }

  private void run(Duration timeout, String... argv) throws IOException {
    runner.runChecked(timeout, List.of(argv));
  }
}
