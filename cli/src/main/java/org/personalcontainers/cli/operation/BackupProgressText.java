package org.personalcontainers.cli.operation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.cli.output.HumanDurations;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.control.PlanResponse;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationProgress;

/** Formats the progress of backups, restores and tests, with one subject for each stack. */
final class BackupProgressText {
  /** A rate from a shorter time is too unsteady to show. */
  private static final Duration MIN_SAMPLE = Duration.ofSeconds(5);

  private final Map<OperationId, Sample> firstSamples = new HashMap<>();

  private record Sample(String phase, long done, Duration at) {}

  static String name(OperationList.Item item) {
    return item.kind() == OperationList.Kind.PRUNE_BACKUPS
        ? "(repository)"
        : BackupTables.name(item.stack());
  }

  /**
   * Returns text such as "back up web:/data on pi1: 1.20 GiB of 4.00 GiB, 12m left".
   *
   * @param now the time on a monotonic clock
   */
  String status(OperationList.Item item, Duration now) {
    if (item.state() != Operation.State.RUNNING) {
      return result(item);
    }
    OperationProgress progress = item.progress().filter(it -> it.done() > 0).orElse(null);
    if (progress == null) {
      return item.waiting().stream()
          .map(PlanResponse.Wait::text)
          .findFirst()
          .filter(_ -> item.progress().isEmpty())
          .orElse(item.phase());
    }
    Sample first =
        firstSamples.merge(
            item.id(),
            new Sample(progress.phase(), progress.done(), now),
            (old, next) ->
                old.phase().equals(next.phase()) && old.done() <= next.done() ? old : next);
    String text = progress.phase() + ": " + ByteSizes.format(progress.done());
    if (progress.total() < progress.done()) {
      return text;
    }
    text += " of " + ByteSizes.format(progress.total());
    Duration elapsed = now.minus(first.at());
    if (elapsed.compareTo(MIN_SAMPLE) < 0 || progress.done() == first.done()) {
      return text;
    }
    double share = (double) (progress.total() - progress.done()) / (progress.done() - first.done());
    return text
        + ", "
        + HumanDurations.format(Duration.ofSeconds((long) (elapsed.toSeconds() * share)))
        + " left";
  }

  static String result(OperationList.Item item) {
    return switch (item.state()) {
      case SUCCEEDED -> item.message().orElse("done");
      case FAILED -> "FAILED: " + item.message().orElse("unknown error");
      case CANCELED -> item.message().orElse("canceled");
      case RUNNING -> "waiting; to continue, run: pcctl operation show " + item.id() + " --watch";
    };
  }

  static String summary(List<OperationList.Item> items, Duration elapsed) {
    long succeeded = items.stream().filter(it -> it.state() == Operation.State.SUCCEEDED).count();
    return "%d of %d succeeded in %s."
        .formatted(succeeded, items.size(), HumanDurations.format(elapsed));
  }
}
