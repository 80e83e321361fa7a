package org.personalcontainers.lab.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.shard.Shard.Entry;
import org.personalcontainers.lab.shard.ShardResults.Result;

class ShardResultsTest {
  private static final Shard SHARD =
      Shard.of("cluster", List.of("SmokeTest", "drill reboot lab=three", "drill cut"));
  private static final Entry SMOKE = SHARD.entries().get(0);
  private static final Entry REBOOT = SHARD.entries().get(1);

  @TempDir private Path directory = Path.of("");

  @Test
  void countsPassOnAnotherCommitOnlyOnRequest() {
    save(SMOKE, "aaa", true);
    assertTrue(at("aaa").hasPassed(SMOKE, false));
    assertFalse(at("bbb").hasPassed(SMOKE, false));
    assertTrue(at("bbb").hasPassed(SMOKE, true));
  }

  @Test
  void laterFailureReplacesPass() {
    save(SMOKE, "aaa", true);
    save(SMOKE, "aaa", false);
    assertFalse(at("aaa").hasPassed(SMOKE, true));
  }

  @Test
  void keepsResultWhenAnotherCheckoutRunsTheSameTest() {
    save(SMOKE, "aaa", true);
    save(SMOKE, "bbb", false);
    assertTrue(at("aaa").hasPassed(SMOKE, false));
    assertFalse(at("ccc").hasPassed(SMOKE, true));
  }

  @Test
  void ignoresInterruptedRun() {
    HostFiles.write(at("aaa").newLog(SMOKE), "Booting pi1.");
    assertTrue(at("aaa").latest(SMOKE).isEmpty());
  }

  @Test
  void tableShowsEveryCommitAndTheLogOfAFailure() {
    save(SMOKE, "aaa", true);
    Path log = save(REBOOT, "bbb", false);
    assertEquals(
        List.of(
            "SHARD RESULT TIME COMMITS",
            "cluster 1/3 passed, 1 failed 2:10 aaa bbb",
            " reboot FAILED 1:05 bbb " + log,
            "The checkout is at bbb. Some results are from other commits."),
        at("bbb").table(List.of(SHARD), false).stream()
            .map(row -> row.replaceAll(" +", " "))
            .toList());
  }

  private ShardResults at(String commit) {
    return new ShardResults(directory, commit);
  }

  private Path save(Entry entry, String commit, boolean passed) {
    Path log = at(commit).newLog(entry);
    at(commit).save(new Result(commit, passed, 65, log.toString()));
    return log;
  }
}
