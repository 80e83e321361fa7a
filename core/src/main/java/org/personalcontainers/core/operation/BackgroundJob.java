package org.personalcontainers.core.operation;

import org.personalcontainers.core.ledger.BrickLocation;
import org.personalcontainers.core.spec.VolumeName;

/**
 * A long-running program that an agent runs for an operation. It must be safe to run again after it
 * was interrupted at any point.
 */
public sealed interface BackgroundJob {
  /** Returns an imperative phrase, such as "delete /data/brick-1". */
  String description();

  /** Deletes a brick directory of a deleted volume, and its marker. */
  record DeleteBrick(VolumeName volume, BrickLocation location) implements BackgroundJob {
    @Override
    public String description() {
      return "delete " + location.path();
    }
  }
}
