package org.personalcontainers.core.operation;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** The operations that update, back up, restore or spread stacks. */
public sealed interface WorkloadTask extends OperationTask {
  /**
   * Pulls the new images of a running stack, and then deploys its pending revision.
   *
   * @param backsUp whether a backup comes in between
   * @param backup that backup's operation, once it has started
   */
  record PullImages(
      StackName stack, List<Pull> pulls, boolean backsUp, Optional<OperationId> backup)
      implements WorkloadTask {
    public PullImages {
      pulls = List.copyOf(pulls);
    }

    /** An image and the nodes that lacked it. */
    public record Pull(ImageReference image, SortedSet<NodeName> nodes) {}

    public PullImages followedBy(OperationId operation) {
      return new PullImages(stack, pulls, backsUp, Optional.of(operation));
    }

    @Override
    public OperationTask forHistory() {
      return new PullImages(stack, List.of(), backsUp, backup);
    }

    @Override
    public String description() {
      return "pull the new images of stack " + stack;
    }
  }

  /**
   * Uses the backup repository. These operations wait in a queue.
   *
   * @param progress empty until it is the operation's turn
   */
  record Backup(BackupAction action, Optional<BackupProgress> progress) implements WorkloadTask {
    public Backup(BackupAction action) {
      this(action, Optional.empty());
    }

    /** How urgent the operation is, in ascending order. */
    public enum Priority {
      ROUTINE,
      /** An update waits for this backup. */
      UPDATE,
      RESTORE
    }

    public Priority priority() {
      return switch (action) {
        case BackupAction.Restore _, BackupAction.RestoreFile _ -> Priority.RESTORE;
        case BackupAction.BackUp it when it.deploys().isPresent() -> Priority.UPDATE;
        default -> Priority.ROUTINE;
      };
    }

    public boolean hasBegun() {
      return progress.isPresent();
    }

    /** Returns the name of the next job. It differs from those of an interrupted attempt. */
    public String jobName() {
      String stage =
          action instanceof BackupAction.Restore restore ? restore.stage().name() : "job";
      return stage.toLowerCase(Locale.ROOT)
          + progress
              .map(it ->
                  "-"
                      + it.results().size()
                      + "-"
                      + Long.toString(it.startedAt().toEpochMilli(), 36))
              .orElse("");
    }

    /** Returns whether the operation is about to change the stack's revision. */
    public boolean changesStack() {
      return action instanceof BackupAction.Restore
          || (action instanceof BackupAction.BackUp backUp && backUp.deploys().isPresent());
    }

    /** Only a restore that writes takes over from one that has written. */
    @Override
    public boolean isLike(OperationTask other) {
      return WorkloadTask.super.isLike(other)
          && ((Backup) other).action.getClass().equals(action.getClass())
          && (writes() || !((Backup) other).writes());
    }

    /** Returns whether this is a restore that has begun to change data. */
    public boolean writes() {
      return action instanceof BackupAction.Restore restore
          && restore.stage() == BackupAction.Restore.Stage.WRITE;
    }

    @Override
    public String description() {
      return action.description();
    }

    @Override
    public OperationTask forHistory() {
      return new Backup(action);
    }
  }

  /** Replaces the tasks of one service after the other, so that swarm places them again. */
  record Rebalance(List<Service> services) implements WorkloadTask {
    public Rebalance {
      services = List.copyOf(services);
    }

    /** A service. It is done when its version has changed. */
    public record Service(StackName stack, ServiceName name, long version) {
      @Override
      public String toString() {
        return stack + "_" + name;
      }
    }

    @Override
    public String description() {
      return services.stream()
          .map(Service::toString)
          .collect(Collectors.joining(", ", "spread the tasks of ", ""));
    }
  }
}
