package org.personalcontainers.core.api.control;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationProgress;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;
import org.personalcontainers.core.value.VolumeName;

/** The running operations and the most recent finished ones, oldest first. */
public record OperationList(List<Item> operations) {
  public OperationList {
    operations = List.copyOf(operations);
  }

  /** What an operation does. */
  public enum Kind {
    HEAL_FILES,
    RESOLVE_SPLIT_BRAIN,
    DELETE_VOLUME,
    REPLICATE_VOLUME,
    MOVE_VOLUME,
    CHANGE_BRICKS,
    SWITCH_STORAGE_TLS,
    REPLACE_NODE,
    RECOVER_CLUSTER,
    BACK_UP,
    RESTORE,
    TEST_RESTORE,
    PRUNE_BACKUPS,
    MAINTAIN_NODES,
    REBALANCE,
    VERIFY_VOLUME,
    RESOLVE_VOLUME,
    PREPARE_VOLUME,
    PULL_IMAGES,
    SHUT_DOWN,
    SELF_TEST;

    /** The progress of these is in bytes. */
    public boolean usesRepository() {
      return this == BACK_UP || this == RESTORE || this == TEST_RESTORE || this == PRUNE_BACKUPS;
    }
  }

  /**
   * One operation.
   *
   * @param requestedBy the user, or {@code cluster.yml} if the operation follows from the spec
   * @param message the result, or why it failed
   * @param revision the spec revision at which it started or, once it has finished, ended
   * @param waiting what a running operation is waiting for, including its approvals
   * @param hash changes whenever another field changes
   * @param stack the stack that it works on
   * @param finishedParts the parts that a running backup or restore has completed
   * @param deletes the data that it deletes
   * @param next the operation that continues its work
   */
  public record Item(
      OperationId id,
      Kind kind,
      String description,
      Optional<VolumeName> volume,
      Operation.State state,
      String requestedBy,
      long revision,
      Optional<Instant> startedAt,
      Optional<Instant> finishedAt,
      Optional<OperationProgress> progress,
      Optional<String> message,
      boolean cancelable,
      List<PlanResponse.Wait> waiting,
      String hash,
      Optional<StackName> stack,
      @StoredDefault("[]") List<String> finishedParts,
      @StoredDefault("[]") List<DataLocation> deletes,
      Optional<OperationId> next) {
    public Item {
      waiting = List.copyOf(waiting);
    }

    /** A shutdown ends only after the next start, so a client stops following it here. */
    public boolean isPoweringOff() {
      return kind == Kind.SHUT_DOWN
          && progress.filter(it -> it.total() > 0 && it.done() == it.total()).isPresent();
    }

    public boolean needsApproval() {
      return waiting.stream().anyMatch(wait -> wait.approval().isPresent());
    }

    /** Describes what a running operation is doing. */
    public String phase() {
      if (needsApproval()) {
        return "waiting for an approval";
      }
      return progress
          .map(OperationProgress::text)
          .orElse(waiting.isEmpty() ? "running" : "waiting");
    }
  }
}
