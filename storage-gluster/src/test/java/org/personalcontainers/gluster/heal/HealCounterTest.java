package org.personalcontainers.gluster.heal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.host.GlusterSamples;
import org.personalcontainers.gluster.host.ScriptedCommandRunner;

/** Tests the heal count when Gluster cannot inspect all files in time. */
class HealCounterTest {
  private static final VolumeName DATA = new VolumeName("data");
  private static final String SUMMARY = "volume heal data info summary";
  private static final String INDEX = "volume heal data statistics heal-count";

  /** Output of Gluster 11.1. The third node is up, but its brick process is not. */
  private static final String LARGE_BACKLOG =
      """
      Gathering count of entries to be healed on volume data has been successful\s

      Brick pi1:/gluster/volumes/data/brick.1
      Number of entries: 48211

      Brick pi2:/gluster/volumes/data/brick.1
      Number of entries: 48213

      Brick pi3:/gluster/volumes/data/brick.1
      Status: Brick is not connected
      No gathered input for this brick
      """;

  private static final CommandRunner.Result LOCK_CONFLICT =
      new CommandRunner.Exited(
          1,
          "",
          "Another transaction is in progress for data. Please try again after some time.\n");

  private long elapsed;

  /** The number of index queries that conflict with another member's query. */
  private int conflicts;

  private final ScriptedCommandRunner runner = new ScriptedCommandRunner();
  private final HealCounter counter = new HealCounter(new GlusterCli(this::run), () -> elapsed);

  private void advance(int minutes) {
    elapsed += Duration.ofMinutes(minutes).toNanos();
  }

  /** A command that times out advances the clock by its timeout. */
  private CommandRunner.Result run(Duration timeout, List<String> args, String input) {
    if (args.contains("heal-count") && conflicts > 0) {
      conflicts--;
      return LOCK_CONFLICT;
    }
    CommandRunner.Result outcome = runner.run(timeout, args);
    if (outcome instanceof CommandRunner.Aborted) {
      elapsed += timeout.toNanos();
    }
    return outcome;
  }

  /** Lets the summary time out after five minutes and sets the index output. */
  private void timeOutSummary(String index) {
    runner
        .respond(SUMMARY, new CommandRunner.Aborted("timed out after 300 s"))
        .respond(INDEX, index);
    assertInstanceOf(Fact.Unknown.class, counter.count(DATA));
  }

  private static String indexWith(int files) {
    return LARGE_BACKLOG.replaceAll("4821[13]", Integer.toString(files));
  }

  private void assertSummaryRuns(int times) {
    assertEquals(times, runner.executedMatching(SUMMARY).size());
  }

  @Test
  void fallsBackToLargestIndexCount() {
    timeOutSummary(LARGE_BACKLOG);
    assertEquals(Fact.known(48_213), counter.count(DATA));
  }

  @Test
  void skipsSummaryWhileBacklogIsLarge() {
    timeOutSummary(LARGE_BACKLOG);
    for (int attempt = 0; attempt < 100; attempt++) {
      assertEquals(Fact.known(48_213), counter.count(DATA));
      advance(1);
    }
    assertSummaryRuns(1);
    assertEquals(20, runner.executedMatching(INDEX).size());
  }

  @Test
  void retriesSummaryAfterBackoffWhenBacklogShrinks() {
    timeOutSummary(indexWith(9_000));
    runner.respondWithSample(SUMMARY, "heal-summary-split-brain.xml");
    advance(4);
    assertEquals(Fact.known(9_000), counter.count(DATA));
    assertSummaryRuns(1);
    advance(1);
    assertEquals(Fact.known(3), counter.count(DATA));
    assertEquals(Fact.known(3), counter.count(DATA));
    assertSummaryRuns(3);
  }

  @Test
  void verifiesEmptyIndexWithSummary() {
    timeOutSummary(indexWith(0));
    runner.respondWithSample(SUMMARY, "heal-summary-split-brain.xml");
    assertEquals(Fact.known(3), counter.count(DATA));
  }

  /** This avoids delaying an operator who waits for the heal before shutting a node down. */
  @Test
  void detectsCompletedHealWithinOneMinute() {
    timeOutSummary(indexWith(600));
    assertEquals(Fact.known(600), counter.count(DATA));
    runner.respond(INDEX, indexWith(0)).respondWithSample(SUMMARY, "heal-summary.xml");
    advance(1);
    assertEquals(Fact.known(0), counter.count(DATA));
  }

  @Test
  void reportsUnknownWhenIndexQueryFails() {
    timeOutSummary(LARGE_BACKLOG);
    String error = "Self-heal daemon is not running. Check self-heal daemon log file.";
    runner.respond(INDEX, new CommandRunner.Exited(1, "", error));
    assertEquals(Fact.unknown(error), counter.count(DATA));
    assertEquals(Fact.unknown(error), counter.count(DATA));
    assertEquals(1, runner.executedMatching(INDEX).size());
  }

  @Test
  void retriesIndexQueryAfterLockConflict() {
    timeOutSummary(LARGE_BACKLOG);
    conflicts = 2;
    assertEquals(Fact.known(48_213), counter.count(DATA));
  }

  /** The backlog can be as large as before, and each inspection takes five minutes. */
  @Test
  void retriesSummaryHourlyWhileIndexIsUnknown() {
    timeOutSummary(LARGE_BACKLOG);
    runner.respond(INDEX, new CommandRunner.Exited(1, "", "no"));
    advance(59);
    assertEquals(Fact.unknown("no"), counter.count(DATA));
    assertSummaryRuns(1);
    advance(1);
    assertEquals(Fact.unknown("timed out after 300 s"), counter.count(DATA));
    assertSummaryRuns(2);
  }

  /** An index query involves all members. */
  @Test
  void cachesIndexWhenSummaryFailsImmediately() {
    runner.respond(SUMMARY, new CommandRunner.Exited(1, "", "no")).respond(INDEX, indexWith(0));
    for (int attempt = 0; attempt < 4; attempt++) {
      assertEquals(Fact.unknown("no"), counter.count(DATA));
    }
    assertSummaryRuns(4);
    assertEquals(1, runner.executedMatching(INDEX).size());
  }

  @Test
  void findsBrickWithEmptyIndexWhileFilesStayPending() {
    List<Brick> bricks =
        Stream.of("pi1", "pi2", "pi3")
            .map(host -> new Brick(new PeerId(host), new HostPath("/brick"), Brick.State.ONLINE))
            .toList();
    String healed = GlusterSamples.text("heal-summary.xml");
    runner
        .respond(SUMMARY, healed.replace("<totalNumberOfEntries>0<", "<totalNumberOfEntries>1<"))
        .respond(INDEX, "Number of entries: 1\nNumber of entries: 0\nNumber of entries: 1\n");

    counter.count(DATA);
    assertEquals(List.of(), runner.executedMatching(INDEX));

    advance(1);
    counter.count(DATA);
    assertEquals(Optional.of(bricks.get(1)), counter.target(DATA, bricks));

    runner.respond(SUMMARY, healed);
    counter.count(DATA);
    assertEquals(Optional.empty(), counter.target(DATA, bricks));
  }
}
