package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the work of a job's programs, so that the leader can tell a slow job from a hung one.
 * The units are so coarse that a waiting program rarely changes the result. Thread-safe.
 */
final class ProcessActivity {
  private static final Pattern TRANSFERRED = Pattern.compile("(?m)^[rw]char: (\\d+)");

  private final Set<ProcessHandle> roots = new CopyOnWriteArraySet<>();

  /** Includes a process that is not a child of this one, with its children. */
  void include(long pid) {
    ProcessHandle.of(pid).ifPresent(roots::add);
  }

  /** Returns the sum of the seconds of CPU time and the mebibytes that were read or written. */
  long measure() {
    ProcessHandle self = ProcessHandle.current();
    return mebibytes(self)
        + Stream.concat(
                self.descendants(),
                roots.stream().flatMap(root -> Stream.concat(Stream.of(root), root.descendants())))
            .mapToLong(
                process ->
                    mebibytes(process)
                        + process.info().totalCpuDuration().orElse(Duration.ZERO).toSeconds())
            .sum();
  }

  private static long mebibytes(ProcessHandle process) {
    try {
      return TRANSFERRED
              .matcher(Files.readString(Path.of("/proc/" + process.pid() + "/io")))
              .results()
              .mapToLong(match -> Long.parseLong(match.group(1)))
              .sum()
          >> 20;
    } catch (IOException exited) {
      return 0;
    }
  }
}
