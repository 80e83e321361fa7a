package org.personalcontainers.agent.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Watches the programs of a job, so that the leader can tell a slow job from a hung one. */
final class ProcessActivity {
  private static final Pattern TRANSFERRED = Pattern.compile("(?m)^[rw]char: (\\d+)");

  /** A waiting restic prints its status and collects garbage, which stays below these limits. */
  private static final long IDLE_BYTES = 128 << 10;

  private static final Duration IDLE_CPU = Duration.ofSeconds(2);

  private final Set<ProcessHandle> roots = new CopyOnWriteArraySet<>();
  private long lastBytes;
  private Duration lastCpu = Duration.ZERO;

  /** Includes a process that is not a child of this one, with its children. Thread-safe. */
  void include(long pid) {
    ProcessHandle.of(pid).ifPresent(roots::add);
  }

  /** Returns whether the programs have worked since the last call. */
  boolean hasWorked() {
    ProcessHandle self = ProcessHandle.current();
    long own = bytes(self);
    List<ProcessHandle> programs =
        Stream.concat(
                self.descendants(),
                roots.stream().flatMap(root -> Stream.concat(Stream.of(root), root.descendants())))
            .toList();
    long bytes = programs.stream().mapToLong(ProcessActivity::bytes).sum();
    Duration cpu =
        programs.stream()
            .flatMap(it -> it.info().totalCpuDuration().stream())
            .reduce(Duration.ZERO, Duration::plus);
    boolean worked =
        Math.abs(own + bytes - lastBytes) > IDLE_BYTES
            || cpu.minus(lastCpu).abs().compareTo(IDLE_CPU) > 0;
    // Reading /proc for this measurement is no work.
    lastBytes = bytes(self) + bytes;
    lastCpu = cpu;
    return worked;
  }

  private static long bytes(ProcessHandle process) {
    try {
      return TRANSFERRED
          .matcher(Files.readString(Path.of("/proc/" + process.pid() + "/io")))
          .results()
          .mapToLong(match -> Long.parseLong(match.group(1)))
          .sum();
    } catch (IOException exited) {
      return 0;
    }
  }
}
