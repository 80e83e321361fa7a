package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.manager.store.atomix.AckTracker.Position;

/**
 * Records that this member's disk lacks entries that the member acknowledged. The member does not
 * vote until it has received them again from a leader that was elected without it. The record
 * survives restarts.
 */
final class RollbackRecovery {
  private static final String FILE = "rollback";

  private final Path file;
  private final CompletableFuture<Position> detected = new CompletableFuture<>();
  private volatile Optional<Position> target;

  private RollbackRecovery(Path file, Optional<Position> target) {
    this.file = file;
    this.target = target;
  }

  static RollbackRecovery open(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    return new RollbackRecovery(
        file,
        Files.exists(file)
            ? Optional.of(Position.decode(Files.readAllBytes(file)))
            : Optional.empty());
  }

  /** Returns the position that this member must catch up to, if any. */
  Optional<Position> target() {
    return target;
  }

  /**
   * Completes when a rollback is detected. Never completes for a rollback detected before this
   * start.
   */
  CompletableFuture<Position> detected() {
    return detected;
  }

  synchronized void require(Position position) throws IOException {
    boolean isNew = target.isEmpty();
    Position required = target.map(position::max).orElse(position);
    AtomicFiles.write(file, required.encode());
    target = Optional.of(required);
    if (isNew) {
      detected.complete(required);
    }
  }

  /** Ends the recovery if the committed position has reached the target. */
  synchronized void onCommitted(Position committed) throws IOException {
    boolean caughtUp =
        target
            .filter(required ->
                committed.term() >= required.term() && committed.index() >= required.index())
            .isPresent();
    if (caughtUp) {
      Files.deleteIfExists(file);
      target = Optional.empty();
    }
  }
}
