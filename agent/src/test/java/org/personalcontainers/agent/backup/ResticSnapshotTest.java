package org.personalcontainers.agent.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.backup.BackupKey;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;

class ResticSnapshotTest {
  private static final Instant NOW = Instant.parse("2026-06-30T03:00:00Z");

  private static final BackupKey KEY = new BackupKey("key");

  private final List<ResticSnapshot> all = new ArrayList<>();

  /** Adds a backup with one part. The run is the backup's age in days. */
  private void add(String host, int age, String reason, boolean complete) {
    Instant time = NOW.minus(Duration.ofDays(age));
    String id = "%08x".formatted(all.size());
    Map<String, String> tags = Map.of("run", "%08d".formatted(age), "stack", "wiki");
    Map<String, String> manifest = new HashMap<>(tags);
    manifest.putAll(Map.of("parts", "1", "reason", reason, "revision", String.valueOf(age)));
    manifest.put("sha256", ContentHash.of(id).value());
    manifest.put("signature", ResticSnapshot.signature(manifest, host, KEY));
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
            new TreeMap<>(Map.of(new StackName("wiki"), List.of(revisions))),
            false);
    List<String> expired = ResticSnapshot.expired(all, "home", KEY, policy, NOW);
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
    assertEquals(3, ResticSnapshot.list(all, KEY, NOW).backups().size());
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
  void forgedSnapshotsNeitherAppearNorDisplaceBackup() {
    add("home", 10, "schedule", true);
    ResticSnapshot real = all.getFirst();
    Map<String, String> changed = new HashMap<>(real.tags());
    changed.put("stack", "other");
    all.add(new ResticSnapshot("changed", "home", NOW, changed));
    all.add(new ResticSnapshot("malformed", "home", NOW, Map.of("parts", "x")));
    all.add(new ResticSnapshot("copy", "home", real.time(), real.tags()));

    RepositoryListing listing = ResticSnapshot.list(all, KEY, NOW);

    assertEquals(1, listing.backups().size());
    assertEquals(Set.of(real.id(), "copy"), Set.copyOf(listing.manifests().getFirst().snapshots()));
    assertEquals(2, listing.unverified());
    assertTrue(keptAges(new BackupSpec.Retention(1, 0, 0)).contains(10));
  }

  @Test
  void backupWithMissingPartIsNotListed() {
    add("home", 0, "schedule", true);
    all.removeLast();

    assertEquals(List.of(), ResticSnapshot.list(all, KEY, NOW).backups());
  }
}
