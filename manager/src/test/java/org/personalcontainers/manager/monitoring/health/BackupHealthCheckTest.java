package org.personalcontainers.manager.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.value.RepositoryUrl;
import org.personalcontainers.core.value.TimeZoneName;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;

class BackupHealthCheckTest {
  private final HealthInputs inputs = HealthInputs.of("stack-runs");

  @Test
  void advisesBackupsOnceThereIsAnApp() {
    assertEquals(List.of(), HealthChecks.evaluate(HealthInputs.healthy().build()));
    assertEquals(
        List.of(FindingCode.BACKUP_NOT_CONFIGURED),
        HealthChecks.evaluate(inputs.build()).stream().map(Finding::code).toList());
  }

  @Test
  void reportsFailedInconsistentAndOverdueBackupOfOneStack() throws IOException {
    configure(access -> access.replace("\"host\":", "\"key\":\"sample\",\"host\":"));

    assertEquals(
        List.of(
            "BACKUP_FAILED stack/blog",
            "BACKUP_INCONSISTENT stack/blog",
            "BACKUP_TOO_OLD stack/blog"),
        inputs.summary());
  }

  @Test
  void reportsRepositoryThatWasSetUpWithoutRecoveryKey() throws IOException {
    configure(access -> access);

    assertEquals(List.of("BACKUP_REPOSITORY_UNREACHABLE cluster"), inputs.summary());
  }

  private void configure(UnaryOperator<String> editAccess) throws IOException {
    List<DocumentWrite> writes =
        List.of(sample("backup/access", editAccess), sample("backup/results", text -> text));
    BackupSpec backup = BackupSpec.of(new RepositoryUrl("/mnt/backups"), new TimeZoneName("UTC"));
    inputs
        .cluster()
        .change(state ->
            new StateChangeRequest.Proposal.Accepted(
                state.withSpec(state.spec().toBuilder().backup(Optional.of(backup)).build()),
                writes));
  }

  private static DocumentWrite sample(String name, UnaryOperator<String> edit) throws IOException {
    String text = Files.readString(Path.of("src/test/resources/stored-state/v2", name));
    return new DocumentWrite.Put(
        new DocumentName(name),
        DocumentWrite.ABSENT,
        DocumentContent.of(edit.apply(text).getBytes(StandardCharsets.UTF_8)));
  }
}
