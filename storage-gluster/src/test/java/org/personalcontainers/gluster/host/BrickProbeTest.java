package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.health.StorageHealth.BrickHealth;
import org.personalcontainers.core.health.StorageHealth.HealBacklog;
import org.personalcontainers.core.health.StorageHealth.SplitBrain;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.GlusterVolume;

class BrickProbeTest extends HealthyPoolFixture {
  private static final String ROOT_HANDLE = ".glusterfs/00/00/00000000-0000-0000-0000-000000000001";
  private static final String INDEX = ".glusterfs/indices/xattrop/";
  private static final String SQLITE = "SQLite format 3\0...";

  @TempDir Path directory;
  private BrickProbe probe;
  private GlusterVolume volume;
  private long nanos;
  private int observations;

  @BeforeEach
  void createBrick() throws IOException {
    healthy();
    volume = volume();
    write(ROOT_HANDLE, "");
    write(INDEX + "xattrop-5c1d", "");
    write(".glusterfs/indices/dirty/being-written", "");
    probe = new BrickProbe(directory, gluster.healCounter(), () -> observations++);
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(directory.resolve(path + "/..").normalize());
    Files.writeString(directory.resolve(path), text);
  }

  private BrickHealth probeAfter(int seconds) throws IOException {
    nanos += Duration.ofSeconds(seconds).toNanos();
    return probe.probe(volume, volume.bricks().getFirst(), nanos);
  }

  @Test
  void runsNoCommandAndIgnoresWritesInProgress() throws IOException {
    List<String> before = runner.executed();
    BrickHealth health = probeAfter(0);
    assertEquals(HealBacklog.NONE, health.backlog());
    assertFalse(health.metadataMissing());
    assertEquals(before, runner.executed());
    assertEquals(0, observations);
  }

  @Test
  void detectsDeletedMetadata() throws IOException {
    Files.delete(directory.resolve(ROOT_HANDLE));
    assertTrue(probeAfter(0).metadataMissing());
  }

  @Test
  void listsRootEntriesOnceTheyAreUnchanged() throws IOException {
    write("logs/a", "");
    write("config/a", "");
    assertEquals(Optional.empty(), probeAfter(0).rootEntries());
    assertEquals(Optional.of(List.of("config", "logs")), probeAfter(12).rootEntries());
  }

  @Test
  void measuresTimeSinceLastHealedFile() throws IOException {
    probeAfter(0);
    write(INDEX + "a", "");
    assertEquals(new HealBacklog(1, 0), probeAfter(600).backlog());
    write(INDEX + "b", "");
    assertEquals(new HealBacklog(2, 60), probeAfter(60).backlog());
    Files.move(directory.resolve(INDEX + "a"), directory.resolve(INDEX + "c"));
    assertEquals(new HealBacklog(2, 0), probeAfter(60).backlog());
    assertEquals(1, observations);
  }

  @Test
  void doesNotCountTimeWhileBrickIsUnreachable() throws IOException {
    write(INDEX + "a", "");
    probeAfter(0);
    GlusterVolume online = volume;
    Brick last = volume.bricks().getLast();
    volume =
        volume.toBuilder()
            .bricks(
                List.of(
                    volume.bricks().getFirst(),
                    new Brick(last.host(), last.path(), Brick.State.UNKNOWN)))
            .build();
    probeAfter(3600);
    volume = online;
    assertEquals(new HealBacklog(1, 12), probeAfter(12).backlog());
  }

  @Test
  void doesNotCountTimeWhileLargeFileIsHealing() throws IOException {
    write(INDEX + "a", "");
    runner.respond(
        "info summary",
        GlusterSamples.text("heal-summary.xml").replace("PossiblyHealing>0", "PossiblyHealing>1"));
    volume();
    probeAfter(0);
    assertEquals(new HealBacklog(1, 0), probeAfter(600).backlog());
  }

  @Test
  void listsSplitBrainOnceAfterSummaryCountsIt() throws IOException {
    write(INDEX + "a", "");
    runner
        .respondWithSample("info summary", "heal-summary-split-brain.xml")
        .respondWithSample("info split-brain", "heal-info-split-brain.xml");
    assertEquals(SplitBrain.NONE, probeAfter(0).splitBrain());
    for (int i = 0; i < 2; i++) {
      volume();
      assertEquals(new SplitBrain(2, List.of("/d", "/f")), probeAfter(12).splitBrain());
    }
    assertEquals(1, runner.executedMatching("info split-brain").size());
    runner.respondWithSample("info summary", "heal-summary.xml");
    volume();
    assertEquals(SplitBrain.NONE, probeAfter(12).splitBrain());
  }

  @Test
  void findsDatabasesHourlyAndForgetsRemovedOnes() throws IOException {
    probeAfter(0);
    write("services/app/app.db", SQLITE);
    write("services/app/bolt.db", "another file format");
    write("services/app/backups/app.db", SQLITE);
    write("services/pg/PG_VERSION", "17");
    write("services/pg/base/1/PG_VERSION", "17");
    Files.createSymbolicLink(directory.resolve("link"), directory.resolve("services"));
    assertEquals(List.of(), probeAfter(60).databases());
    assertEquals(List.of("/services/app/app.db", "/services/pg"), probeAfter(3600).databases());
    Files.delete(directory.resolve("services/app/app.db"));
    assertEquals(List.of("/services/pg"), probeAfter(12).databases());
  }
}
