package org.personalcontainers.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.personalcontainers.cli.cluster.SigintGuard.SIGINT;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.personalcontainers.cli.command.SignalHandlers;

/** Signal handlers are global to the JVM, so no other test may run an editor at the same time. */
@ResourceLock("Ctrl-C")
final class SigintGuardTest {
  @Test
  void discardsSigintThatArrivesJustBeforeClose() {
    AtomicInteger received = new AtomicInteger();
    Object previous =
        SignalHandlers.setHandler(SIGINT, SignalHandlers.handler(received::incrementAndGet));
    try {
      for (int attempt = 0; attempt < 1000; attempt++) {
        try (SigintGuard _ = SigintGuard.install()) {
          SignalHandlers.raise(SIGINT);
        }
      }
      assertEquals(0, received.get());
    } finally {
      var _ = SignalHandlers.setHandler(SIGINT, previous);
    }
  }
}
