package org.personalcontainers.gluster.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.gluster.heal.AsyncHealCount;

/** Tests the count of files pending heal and how often it is queried. */
class PendingHealCountTest extends HealthyPoolFixture {
  @Test
  void countsEachPendingFileOnce() {
    healthy().respondWithSample("volume heal", "heal-summary-split-brain.xml");
    assertEquals(Fact.known(3), volume().pendingHeals());
  }

  /** Gluster waits ten seconds for an unreachable brick and still cannot report it. */
  private void assertHealsNotQueried() {
    assertInstanceOf(Fact.Unknown.class, volume().pendingHeals());
    assertEquals(List.of(), runner.executedMatching("volume heal"));
  }

  @Test
  void reportsVolumeWithoutHealCountWhileNodeIsDown() {
    runner
        .respondWithSample("pool list", "pool-list-third-off.xml")
        .respondWithSample("volume info", "volume-info-three.xml")
        .respondWithSample("volume status", "volume-status-third-off.xml");
    assertHealsNotQueried();
  }

  @Test
  void reportsUnknownWhenBrickDoesNotRespond() {
    healthy().respondWithSample("volume heal", "heal-summary-third-off.xml");
    Fact.Unknown<?> heals = assertInstanceOf(Fact.Unknown.class, volume().pendingHeals());
    assertTrue(heals.reason().contains("n9:/gluster/volumes/brick"), heals.reason());
  }

  @Test
  void reportsUnknownWhenQueryFails() {
    CommandRunner.Result alone =
        new CommandRunner.Exited(251, GlusterSamples.text("heal-summary-alone.xml"), "");
    healthy().respond("volume heal", alone);
    Fact.Unknown<?> heals = assertInstanceOf(Fact.Unknown.class, volume().pendingHeals());
    assertTrue(heals.reason().contains("Not able to fetch volfile"), heals.reason());
  }

  @Test
  void doesNotTreatDashAsZero() {
    String dashes =
        GlusterSamples.text("heal-summary.xml")
            .replaceFirst("<totalNumberOfEntries>0<", "<totalNumberOfEntries>-<");
    healthy().respond("volume heal", dashes);
    assertInstanceOf(Fact.Unknown.class, volume().pendingHeals());
  }

  private GlusterCliAdapter cachingAdapter() {
    return adapter(runner, Duration.ofHours(1), () -> false, LONG_TIMEOUT);
  }

  private long summaryQueries() {
    return runner.executedMatching("volume heal dockerdir info summary").size();
  }

  @Test
  void cachesCount() {
    healthy();
    GlusterCliAdapter adapter = cachingAdapter();
    assertEquals(adapter.volumes(), adapter.volumes());
    assertEquals(1, summaryQueries());
  }

  @Test
  void skippedCountIsNeverZero() {
    healthy();
    GlusterCliAdapter adapter = adapter(runner, Duration.ZERO, () -> false, LONG_TIMEOUT);
    Supplier<Fact<Integer>> count =
        () -> adapter.volumes().flatMap(all -> all.firstEntry().getValue().pendingHeals());
    assertEquals(Fact.known(0), count.get());

    adapter.skipHealCounts(Duration.ofHours(1));
    assertInstanceOf(Fact.Unknown.class, count.get());
    assertEquals(1, summaryQueries());

    adapter.skipHealCounts(Duration.ZERO);
    assertEquals(Fact.known(0), count.get());
  }

  /** Runs two background polls and one requested observation. */
  private long queriesForThreeObservations() {
    AtomicBoolean isBackgroundPoll = new AtomicBoolean(true);
    GlusterCliAdapter adapter = adapter(runner, Duration.ZERO, isBackgroundPoll::get, LONG_TIMEOUT);
    adapter.volumes();
    adapter.volumes();
    isBackgroundPoll.set(false);
    adapter.volumes();
    return summaryQueries();
  }

  @Test
  void cachesZeroCountOnlyForBackgroundPolls() {
    healthy();
    assertEquals(2, queriesForThreeObservations());
  }

  @Test
  void recountsPendingFilesOnEveryObservation() {
    healthy().respondWithSample("volume heal", "heal-summary-split-brain.xml");
    assertEquals(3, queriesForThreeObservations());
  }

  @Test
  void invalidatesCountWhenBrickRestarts() {
    healthy();
    GlusterCliAdapter adapter = cachingAdapter();
    adapter.volumes();
    String status = GlusterSamples.text("volume-status.xml");
    runner.respond("volume status", status.replaceFirst("<pid>[0-9]+</pid>", "<pid>77</pid>"));
    adapter.volumes();
    assertEquals(2, summaryQueries());
  }

  @Test
  void invalidatesCountAfterCommand() {
    healthy();
    GlusterCliAdapter adapter = cachingAdapter();
    adapter.volumes();
    adapter.start(DOCKERDIR);
    adapter.volumes();
    assertEquals(2, summaryQueries());
  }

  /** Listing the files is as slow as counting them and competes with healing. */
  @Test
  void skipsFileLookupWhenBacklogIsTooLarge() {
    healthy().respond("info summary", new CommandRunner.Aborted("timed out"));
    assertInstanceOf(Fact.Unknown.class, volume().pendingHeals());
    assertEquals(new DaemonResult.Done(), gluster.heal(DOCKERDIR));
    assertEquals(List.of(), runner.executedMatching("volume heal dockerdir info --nolog"));
  }

  /**
   * Returns an adapter whose count blocks until the test completes it. Observations do not wait for
   * it.
   */
  private GlusterCliAdapter blockingCountAdapter(
      CompletableFuture<Boolean> started, CompletableFuture<CommandRunner.Result> end) {
    CommandRunner slow =
        (timeout, args, _) -> {
          CommandRunner.Result outcome = runner.run(timeout, args);
          return args.contains("summary") && started.complete(true) ? end.join() : outcome;
        };
    return adapter(slow, Duration.ZERO, () -> false, Duration.ZERO);
  }

  @Test
  void reportsVolumeWhileCountIsRunning() {
    healthy();
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    CompletableFuture<CommandRunner.Result> end = new CompletableFuture<>();
    GlusterCliAdapter adapter = blockingCountAdapter(started, end);
    assertInstanceOf(Fact.Unknown.class, volume(adapter).pendingHeals());
    assertInstanceOf(Fact.Unknown.class, volume(adapter).pendingHeals());
    assertTrue(started.completeOnTimeout(false, 30, TimeUnit.SECONDS).join());
    assertEquals(1, summaryQueries());
    end.complete(new CommandRunner.Aborted("the test is over"));
  }

  /** Otherwise a busy node would alternate between a known and an unknown count forever. */
  @Test
  void waitsForShortCount() {
    CompletableFuture<Fact<Integer>> count =
        new CompletableFuture<Fact<Integer>>()
            .completeOnTimeout(Fact.known(0), 100, TimeUnit.MILLISECONDS);
    assertEquals(Fact.known(0), new AsyncHealCount(LONG_TIMEOUT).start(count::join).get());
    assertTrue(AsyncHealCount.DEFAULT_TIMEOUT.compareTo(Duration.ofSeconds(2)) > 0);
  }

  /** Returns the sample with its volume repeated under six names. */
  private static String sixVolumes(String sample) {
    String text = GlusterSamples.text(sample);
    int from = text.indexOf("<volume>");
    int to = text.indexOf("</volume>") + "</volume>".length();
    StringBuilder volumes = new StringBuilder();
    for (int number = 1; number <= 6; number++) {
      volumes.append(text.substring(from, to).replace("dockerdir", "films" + number));
    }
    return text.substring(0, from) + volumes + text.substring(to);
  }

  @Test
  void countsAtMostFourVolumesAtOnce() {
    healthy()
        .respond("volume info", sixVolumes("volume-info.xml"))
        .respond("volume status", sixVolumes("volume-status.xml"));
    CompletableFuture<Boolean> end =
        new CompletableFuture<Boolean>().completeOnTimeout(true, 300, TimeUnit.MILLISECONDS);
    AtomicInteger active = new AtomicInteger();
    AtomicInteger maxActive = new AtomicInteger();
    CommandRunner slow =
        (timeout, args, _) -> {
          if (args.contains("summary")) {
            maxActive.accumulateAndGet(active.incrementAndGet(), Math::max);
            end.join();
            active.decrementAndGet();
          }
          return runner.run(timeout, args);
        };
    GlusterCliAdapter adapter = adapter(slow, Duration.ZERO, () -> false, LONG_TIMEOUT);
    assertEquals(6, adapter.volumes().ifKnown().orElseThrow().size());
    assertEquals(6, runner.executedMatching("summary").size());
    assertTrue(maxActive.get() <= 4, maxActive + " at once");
  }

  /** Returns the result while the next count is running, given the previous count. */
  private static Fact<Integer> resultDuringNextCount(int pending) {
    AsyncHealCount count = new AsyncHealCount(LONG_TIMEOUT);
    assertEquals(Fact.known(pending), count.start(() -> Fact.known(pending)).get());
    CompletableFuture<Fact<Integer>> next = new CompletableFuture<>();
    count.start(next::join);
    Fact<Integer> result = count.start(() -> Fact.known(pending)).get();
    next.complete(result);
    return result;
  }

  @Test
  void keepsPositiveCountUntilNextCountEnds() {
    assertEquals(Fact.known(3), resultDuringNextCount(3));
    assertInstanceOf(Fact.Unknown.class, resultDuringNextCount(0));
  }

  @Test
  void countsVolumeThatStartedBetweenTwoQueries() {
    String started = GlusterSamples.text("volume-info.xml");
    String volume =
        started.substring(started.indexOf("<volume>"), started.indexOf("</volume>") + 9);
    String status = GlusterSamples.text("volume-status.xml");
    String bricks = status.substring(status.indexOf("<volume>"), status.indexOf("</volume>") + 9);
    String other = volume.replace("dockerdir", "other");
    String created = volume.replace("<status>1<", "<status>0<").replace(">Started<", ">Created<");
    healthy()
        .respond(
            "volume status", status.replace(bricks, bricks + bricks.replace("dockerdir", "other")))
        .respond("volume info", started.replace(volume, created + other));
    GlusterCliAdapter adapter = cachingAdapter();
    assertInstanceOf(Fact.Unknown.class, volume(adapter).pendingHeals());

    runner.respond("volume info", started.replace(volume, volume + other));

    assertEquals(Fact.known(0), volume(adapter).pendingHeals());
  }
}
