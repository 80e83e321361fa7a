package org.personalcontainers.core.json;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.BackupPart;
import org.personalcontainers.core.operation.BackupResult;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.SavedPart;

class BackupResultsTest {
  private static final BackupPart PART = part("web:/data");
  private static final BackgroundJob JOB =
      new BackgroundJob.Backup(
          new BackupJob.SavePart("run", Optional.empty(), PART, true, false, false));

  private static BackupPart part(String mount) {
    return new BackupPart(mount, Optional.empty(), List.of(), Optional.empty());
  }

  private static EncodedJobResult result(BackupPart part, String path) {
    return JobResults.BACKUP.encode(
        new BackupResult.Saved(
            new SavedPart(
                part,
                Optional.of("1a"),
                Optional.empty(),
                path,
                Optional.empty(),
                1,
                1,
                List.of(),
                Optional.empty())));
  }

  @Test
  void nodeCanReportOnlyItsOwnPartWithAbsolutePath() {
    assertTrue(BackupResults.fits(result(PART, "/data"), JOB));
    assertFalse(BackupResults.fits(result(PART, "--password-command=id"), JOB));
    assertFalse(BackupResults.fits(result(part("db:/data"), "/data"), JOB));
    assertFalse(BackupResults.fits(new EncodedJobResult("nonsense"), JOB));
    assertFalse(
        BackupResults.fits(result(PART, "/data"), new BackgroundJob.AwaitUnused(List.of())));
  }
}
