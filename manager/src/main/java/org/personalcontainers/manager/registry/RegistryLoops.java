package org.personalcontainers.manager.registry;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.personalcontainers.manager.cluster.ApiContext;

/** Runs the two controllers, each on its own thread, because a registry can respond slowly. */
public final class RegistryLoops implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final List<Thread> threads;

  private interface Pass {
    void run() throws InterruptedException;
  }

  public RegistryLoops(ApiContext context,  Consumer<String> log) {
    Pass logins = new RegistryController(context)::runPass;
    Pass updates = new ImageUpdateController(context, new Random())::runPass;
    this.threads =
        List.of(
            Thread.startVirtualThread(
                () -> repeat(logins, "cannot apply the registry logins: ", log)),
            Thread.startVirtualThread(() -> repeat(updates, "cannot update images: ", log)));
  }

  /** Logs a repeated error only once. */
  private static void repeat(Pass pass, String prefix, Consumer<String> log) {
    String lastError = "";
    try {
      while (true) {
        Thread.sleep(lastError.isEmpty() ? INTERVAL : RETRY_DELAY);
        try {
          pass.run();
          lastError = "";
        } catch (RuntimeException e) {
          String error = prefix + e.getMessage();
          if (!error.equals(lastError)) {
            log.accept(error);
          }
          lastError = error;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
