package org.personalcontainers.cli.files;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.core.api.ByteSizes;

/** Shows the progress of a copy on a terminal. */
public final class CopyProgress {
  private static final int WIDTH = 30;
  private static final long INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

  private final Optional<ProgressDisplay> display;
  private final long total;
  private long next = System.nanoTime();

  /**
   * Creates a display.
   *
   * @param total the expected number of bytes, or 0 if it is unknown
   */
  public CopyProgress(Invocation cli, long total) {
    this.display =
        Optional.of(new ProgressDisplay(cli.console(), cli.format()))
            .filter(_ -> cli.console().isTerminal());
    this.total = total;
  }

  void show(long bytes) {
    if (System.nanoTime() - next >= 0) {
      next = System.nanoTime() + INTERVAL_NANOS;
      show(text(bytes, total));
    }
  }

  void show(String text) {
    display.ifPresent(it -> it.show(List.of(text)));
  }

  void clear() {
    display.ifPresent(it -> it.show(List.of()));
  }

  private static String text(long bytes, long total) {
    if (total == 0) {
      return ByteSizes.format(bytes);
    }
    long done = Math.min(bytes, total);
    int filled = (int) (WIDTH * done / total);
    return "[%s%s] %s of %s"
        .formatted(
            "=".repeat(filled),
            " ".repeat(WIDTH - filled),
            ByteSizes.format(done),
            ByteSizes.format(total));
  }
}
