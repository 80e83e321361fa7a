package org.personalcontainers.manager.storage.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.request.ApiContext;

/**
 * Queues the scheduled backups and restore tests on the leader, and repeats a failed backup once.
 */
public record BackupScheduler(ApiContext context) {
  public static final Duration INTERVAL = Duration.ofSeconds(20);

  private static final String REQUESTER = "schedule";

  /** After this time, restic takes the lock of a failed node for stale. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(35);

  public void runPass() throws InterruptedException {
    if (context.cluster().lastPass().isEmpty()) {
      return;
    }
    ClusterState state = context.state();
    BackupRecords records = BackupRecords.of(context);
    BackupSpec spec = state.spec().backup().filter(it -> !it.paused()).orElse(null);
    if (spec == null || records.access(state.spec()).isEmpty()) {
      return;
    }
    BackupRecords.Results results = records.results();
    Instant now = context.clock().instant();
    Schedule.Check backups = spec.backups().check(results.lastRun(), now);
    Schedule.Check tests = spec.restoreTests().check(results.lastTest(), now);
    List<BackupAction> actions = actions(state, results, backups, tests, now);
    if (backups.due().isPresent() && spec.prune()) {
      actions.add(new BackupAction.Prune());
    }
    var updated =
        new BackupRecords.Results(
            Schedule.isInFuture(results.since(), now) ? now : results.since(),
            backups.handled(),
            tests.handled(),
            results.byAction());
    if (!actions.isEmpty() || !updated.equals(results)) {
      context.changeReadingStore(current ->
          new Proposal.Accepted(
              BackupService.enqueue(current, actions, REQUESTER, now),
              List.of(records.write(updated))));
      backups
          .missed()
          .ifPresent(time ->
              context
                  .eventLog()
                  .record(
                      EventType.BACKUP_RUN_MISSED,
                      EventSubject.CLUSTER,
                      "the backups of "
                          + time
                          + " were not made, because the cluster was not running"));
    }
  }

  private static List<BackupAction> actions(
      ClusterState state,
      BackupRecords.Results results,
      Schedule.Check backups,
      Schedule.Check tests,
      Instant now) {
    List<BackupAction> actions = new ArrayList<>();
    for (Optional<StackName> target : BackupRecords.targets(state.stacks())) {
      var backUp = new BackupAction.BackUp(target, BackupAction.Reason.SCHEDULE, Optional.empty());
      BackupStatus.Result last = results.backup(target);
      if ((backups.due().isPresent() || isRetryDue(state, backUp, last, now))
          && !BackupRecords.isRunning(state.ledger(), target)
          && target.filter(state::isIncomplete).isEmpty()) {
        actions.add(backUp);
      }
      if (tests.due().isPresent() && last.success().isPresent()) {
        actions.add(new BackupAction.TestRestore(target));
      }
    }
    return actions;
  }

  private static boolean isRetryDue(
      ClusterState state, BackupAction action, BackupStatus.Result last, Instant now) {
    return last.failure()
            .filter(it ->
                it.attempts() == 1
                    && Duration.between(it.at(), now).abs().compareTo(RETRY_DELAY) > 0)
            .isPresent()
        && state
            .ledger()
            .operations()
            .latestLike(new WorkloadTask.Backup(action))
            .filter(it -> it.state() == Operation.State.CANCELED)
            .isEmpty();
  }
}
