package org.personalcontainers.agent.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.TimeZoneName;

class ResticSnapshotTest {
  private static final Instant NOW = Instant.parse("2026-06-30T03:00:00Z");

  private final List<ResticSnapshot> all = new ArrayList<>();

  /** Adds a backup with one part. The run is the backup's age in days. */
  private void add(String host, int age, String reason, boolean complete) {
    Instant time = NOW.minus(Duration.ofDays(age));
    String id = "%08x".formatted(all.size());
    Map<String, String> tags = Map.of("run", String.valueOf(age), "stack", "wiki");
    Map<String, String> manifest = new HashMap<>(tags);
    manifest.putAll(Map.of("parts", "1", "reason", reason, "revision", String.valueOf(age)));
    if (complete) {
      all.add(new ResticSnapshot(id + "m", host, time, manifest));
    }
    all.add(new ResticSnapshot(id + "p", host, time, tags));
  }

  private List<Integer> keptAges(BackupSpec.Retention keep, Integer... revisions) {
    var policy =
        new BackupJob.Forget(
            keep,
            TimeZoneName.UTC,
            new TreeMap<>(Map.of(new StackName("wiki"), List.of(revisions))));
    List<String> expired = ResticSnapshot.expired(all, "home", policy);
    return all.stream()
        .filter(it -> !expired.contains(it.id()))
        .map(it -> (int) Duration.between(it.time(), NOW).toDays())
        .distinct()
        .toList();
  }

  @Test
  void keepsLastBackupOfDaysWeeksAndMonths() {
    IntStream.range(0, 100).forEach(age -> add("home", age, "schedule", true));

    assertEquals(List.of(0, 1, 2, 3, 9, 30, 61), keptAges(new BackupSpec.Retention(4, 3, 3)));
  }

  @Test
  void incompleteBackupsAndReplacedFilesDisplaceNoBackup() {
    add("home", 0, "schedule", false);
    add("home", 1, "restore", true);
    add("home", 50, "schedule", true);
    add("home", 60, "schedule", true);

    assertEquals(List.of(1, 50), keptAges(new BackupSpec.Retention(1, 0, 0)));
    assertEquals(3, ResticSnapshot.backups(all).backups().size());
  }

  @Test
  void keepsBackupsForRollbacksAndThoseOfOtherClusters() {
    add("home", 0, "schedule", true);
    add("home", 10, "update", true);
    add("home", 20, "update", true);
    add("office", 30, "schedule", false);

    assertEquals(List.of(0, 10, 30), keptAges(new BackupSpec.Retention(1, 0, 0), 10));
  }

  @Test
  void backupWithMissingPartIsNotListed() {
    add("home", 0, "schedule", true);
    all.removeLast();

    assertEquals(List.of(), ResticSnapshot.backups(all).backups());
  }
}
