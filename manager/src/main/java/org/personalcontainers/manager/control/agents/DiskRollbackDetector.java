package org.personalcontainers.manager.control.agents;

import java.util.Optional;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.step.Fence;

/**
 * Detects that an agent's disk was rolled back to an older image. An agent persists a fence before
 * it reports it and only replaces it with a higher one, so a lower fence means a rollback. Used by
 * one observation at a time.
 */
final class DiskRollbackDetector {
  private final Runnable onRollback;
  private Optional<Fence> lastReported = Optional.empty();

  /**
   * Creates the detector.
   *
   * @param onRollback called for each rollback
   */
  DiskRollbackDetector(Runnable onRollback) {
    this.onRollback = onRollback;
  }

  void check(ObserveResponse response) {
    if (response
        .previousFence()
        .flatMap(previous -> lastReported.filter(previous::isSupersededBy))
        .isPresent()) {
      onRollback.run();
    }
    lastReported = response.fence();
  }
}
