package org.personalcontainers.manager.monitoring.health.storage;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.storage.backup.BackupRecords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Reports missing and failed backups, restore tests and restores. */
public final class BackupHealthCheck implements HealthCheck {
  /** The time that a scheduled run gets before its backups are overdue. */
  private static final Duration GRACE = Duration.ofHours(12);

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    ClusterSpec spec = input.cluster().spec();
    BackupRecords records = new BackupRecords(input.documents());
    List<Optional<StackName>> targets = BackupRecords.targets(input.cluster().stacks());
    if (spec.backup().isEmpty()) {
      if (targets.stream()
          .flatMap(Optional::stream)
          .anyMatch(stack -> !StackCatalogue.INGRESS_STACKS.contains(stack))) {
        findings.info(
            FindingCode.BACKUP_NOT_CONFIGURED,
            EventSubject.CLUSTER,
            "The cluster has no backups. Replication does not protect against deletion, a bad update or fire.",
            "To set them up, run: pcctl backup init REPOSITORY");
      }
    } else if (spec.isPaused()) {
      findings.warning(
          FindingCode.CLUSTER_PAUSED,
          EventSubject.CLUSTER,
          "This cluster was restored. It makes no backups, updates no images and sends no heartbeat.",
          "When the original cluster is gone, run: pcctl cluster resume");
    } else if (records.access(spec).flatMap(RepositoryAccess::key).isEmpty()) {
      findings.warning(
          FindingCode.BACKUP_REPOSITORY_UNREACHABLE,
          EventSubject.CLUSTER,
          "The cluster has no password or recovery key for the backup repository in cluster.yml.",
          "Run: pcctl backup init " + spec.backup().get().repository());
    } else {
      BackupRecords.Results results = records.results();
      BackupSpec backup = spec.backup().get();
      Instant due = backup.backups().previous(input.now().minus(GRACE)).orElse(Instant.MIN);
      targets.forEach(stack -> check(input, stack, results, due, findings));
      results
          .of(new BackupAction.Prune())
          .failure()
          .filter(it -> backup.prune() && !it.unreachable())
          .ifPresent(failure ->
              findings.warning(
                  FindingCode.BACKUP_FAILED,
                  EventSubject.CLUSTER,
                  "Old backups could not be deleted: " + failure.message() + ".",
                  "Fix the cause. The next scheduled backup tries again."));
    }
    checkRestores(input, findings);
  }

  private static void checkRestores(HealthInput input, FindingCollector findings) {
    input
        .cluster()
        .ledger()
        .operations()
        .partialSharedFiles()
        .ifPresent(failed ->
            findings.warning(
                FindingCode.RESTORE_FAILED,
                EventSubject.CLUSTER,
                "Only a part of the shared files is restored, because operation %s did not finish."
                    .formatted(failed.id()),
                "Restore them again. For the cause, run: pcctl operation show " + failed.id()));
    input
        .cluster()
        .stacks()
        .forEach((stack, desired) -> {
          if (desired instanceof DesiredStack.Stopped stopped) {
            stopped
                .partialData()
                .filter(it ->
                    !input
                        .cluster()
                        .ledger()
                        .operations()
                        .isRunning(new OperationId(it.operation())))
                .ifPresent(partial ->
                    findings.warning(
                        FindingCode.RESTORE_FAILED,
                        EventSubject.Kind.STACK.named(stack),
                        "Stack %s is stopped and has only a part of its data, because operation %s did not finish."
                            .formatted(stack, partial.operation()),
                        "Restore it again. For the cause, run: pcctl operation show "
                            + partial.operation()));
          }
        });
  }

  private static EventSubject subject(Optional<StackName> stack) {
    return stack.map(EventSubject.Kind.STACK::named).orElse(EventSubject.CLUSTER);
  }

  private static void check(
      HealthInput input,
      Optional<StackName> stack,
      BackupRecords.Results results,
      Instant due,
      FindingCollector findings) {
    String target = BackupAction.describe(stack);
    String argument = stack.map(name -> " " + name).orElse("");
    BackupStatus.Result last = results.backup(stack);
    Optional<BackupStatus.Failure> failure = last.failure();
    if (failure.filter(BackupStatus.Failure::unreachable).isPresent()) {
      findings.warning(
          FindingCode.BACKUP_REPOSITORY_UNREACHABLE,
          EventSubject.CLUSTER,
          "The backup repository cannot be used: " + failure.get().message() + ".",
          "Check the repository and its credentials, then run: pcctl backup run");
    } else if (failure.isPresent()) {
      findings.warning(
          FindingCode.BACKUP_FAILED,
          subject(stack),
          "The last backup of %s failed: %s.".formatted(target, failure.get().message()),
          "Fix the cause, then run: pcctl backup run" + argument);
    }
    last.success()
        .map(BackupStatus.Success::warnings)
        .filter(warnings -> !warnings.isEmpty())
        .ifPresent(warnings ->
            findings.warning(
                FindingCode.BACKUP_INCONSISTENT,
                subject(stack),
                "The last backup of %s may have an unusable database: %s."
                    .formatted(target, warnings.getFirst()),
                "Add the label that stops the stack during its backup, or that excludes the file. Then run: pcctl backup run"
                    + argument));
    // A time in the future says nothing about the age of a backup.
    Predicate<Instant> isOld = time -> time.isBefore(due) || Schedule.isInFuture(time, input.now());
    if (isOld.test(results.since())
        && isOld.test(
            last.success().map(BackupStatus.Success::at).orElseGet(() -> deployed(input, stack)))) {
      // A first backup can take days, and must not keep maintenance from running.
      boolean isFirstRunning =
          last.success().isEmpty() && BackupRecords.isRunning(input.cluster().ledger(), stack);
      findings.add(
          FindingCode.BACKUP_TOO_OLD,
          isFirstRunning ? Severity.INFO : Severity.WARNING,
          subject(stack),
          last.success()
              .map(it ->
                  "The last backup of %s is from %s."
                      .formatted(target, it.at().truncatedTo(ChronoUnit.MINUTES)))
              .orElse("There is no backup of " + target + "."),
          "If pcctl operation ls shows no running backup, run: pcctl backup run" + argument);
    }
    results
        .of(new BackupAction.TestRestore(stack))
        .failure()
        .ifPresent(test ->
            findings.warning(
                FindingCode.RESTORE_TEST_FAILED,
                subject(stack),
                "The last backup of %s could not be restored: %s."
                    .formatted(target, test.message()),
                "Fix the cause, then run: pcctl backup run%s && pcctl backup test%1$s"
                    .formatted(argument)));
  }

  private static Instant deployed(HealthInput input, Optional<StackName> stack) {
    return stack.stream()
        .flatMap(name -> new StackRepository(input.documents()).revisions(name).stream())
        .map(StackRevision::at)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MIN);
  }
}
