package org.personalcontainers.agent.system;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks unit changes that systemd has not reloaded yet. Until it reloads, systemctl prints a
 * warning for every unit.
 */
public final class DeferredDaemonReload {
  private final SystemdClient systemd;

  /** The number of changes. Starts at 1, because the previous agent process may have left one. */
  private final AtomicInteger changes = new AtomicInteger(1);

  /** The number of changes at the previous check. */
  private int changesAtLastCheck = 1;

  /** The number of changes that systemd has loaded. */
  private int changesReloaded;

  public DeferredDaemonReload(SystemdClient systemd) {
    this.systemd = systemd;
  }

  public void markChanged() {
    changes.incrementAndGet();
  }

  /**
   * Reloads systemd, which activates Docker's drop-in: Docker then wants the new mount, stops
   * before it, and has no start limit. A reload costs half a second of CPU time, so it runs in the
   * background, and only if no unit changed since the previous call. Otherwise it would slow down
   * the end of a bootstrap.
   */
  public void reloadIfQuiet() throws IOException {
    int current = changes.get();
    if (current != changesReloaded && current == changesAtLastCheck) {
      systemd.reloadIfNeeded("docker.service");
      changesReloaded = current;
    }
    changesAtLastCheck = current;
  }
}
