package org.personalcontainers.cli.cluster;

import static org.personalcontainers.cli.command.SignalHandlers.handler;
import static org.personalcontainers.cli.command.SignalHandlers.raise;
import static org.personalcontainers.cli.command.SignalHandlers.setHandler;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Keeps Ctrl-C from ending pcctl while a child process uses the terminal. The signal reaches the
 * whole foreground process group but is meant for the child. It is handled and discarded rather
 * than ignored, because the child would inherit an ignored signal.
 *
 * @param previousHandler the previous SIGINT handler, which is restored on close
 */
record SigintGuard(Object previousHandler) implements AutoCloseable {
  static final String SIGINT = "INT";

  /** A signal that has no default effect and a higher number than SIGINT. */
  private static final String MARKER_SIGNAL = "URG";

  static SigintGuard install() {
    return new SigintGuard(setHandler(SIGINT, handler(() -> {})));
  }

  @Override
  public void close() {
    drainPendingSignals();
    var _ = setHandler(SIGINT, previousHandler);
  }

  /**
   * The child can exit from a Ctrl-C before the JVM dispatches that signal, which would then end
   * pcctl. The JVM dispatches pending signals in ascending order, so this waits for a higher one.
   * The second round covers a SIGINT that the kernel delivered after the first.
   */
  private static void drainPendingSignals() {
    Semaphore delivered = new Semaphore(0);
    Object previous = setHandler(MARKER_SIGNAL, handler(delivered::release));
    try {
      for (int attempt = 0; attempt < 2; attempt++) {
        raise(MARKER_SIGNAL);
        var _ = delivered.tryAcquire(1, TimeUnit.MINUTES);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      var _ = setHandler(MARKER_SIGNAL, previous);
    }
  }
}
