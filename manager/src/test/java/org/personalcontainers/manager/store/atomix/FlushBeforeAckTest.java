package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.atomix.raft.protocol.AppendRequest;
import io.atomix.raft.protocol.AppendResponse;
import io.atomix.raft.protocol.RaftResponse;
import io.atomix.raft.protocol.RaftResponse.Status;
import io.atomix.raft.storage.log.entry.InitializeEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.manager.store.atomix.RaftSafetyInterceptor.Rule;

/** A member acknowledges only entries that are on its disk. Without the rule, it would not. */
class FlushBeforeAckTest {
  @TempDir Path directory;

  /** Queues the tasks of the Raft thread until the test runs them. */
  private static final class ManualCallbacks implements RaftSafetyInterceptor.Callbacks {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final AtomicInteger flushes = new AtomicInteger();

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }

    void runAll() {
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }

    @Override
    public void flush() {
      flushes.incrementAndGet();
    }

    @Override
    public void stepDown(long newerTerm) {}

    @Override
    public long term() {
      return 1;
    }

    @Override
    public long lastIndex() {
      return 0;
    }

    @Override
    public boolean canJoin(io.atomix.cluster.MemberId member) {
      return true;
    }

    @Override
    public void onPoll() {}

    @Override
    public void fatal(String message, Throwable cause) {
      throw new AssertionError(message, cause);
    }
  }

  @Test
  void acknowledgesAppendOnlyAfterFlush() throws IOException {
    ManualCallbacks callbacks = new ManualCallbacks();
    RaftSafetyInterceptor interceptor = interceptor(RaftSafetyInterceptor.ALL_RULES, callbacks);
    CompletableFuture<RaftResponse> first = append(interceptor, 1);
    CompletableFuture<RaftResponse> heartbeat = append(interceptor, 0);
    assertFalse(first.isDone() || heartbeat.isDone(), "the heartbeat also acknowledges the entry");
    callbacks.runAll();
    assertTrue(first.isDone() && heartbeat.isDone());
    assertEquals(2, callbacks.flushes.get());
    assertTrue(append(interceptor, 0).isDone(), "nothing is left to flush");
  }

  @Test
  void acknowledgesImmediatelyWithoutRule() throws IOException {
    ManualCallbacks callbacks = new ManualCallbacks();
    assertTrue(
        append(interceptor(EnumSet.complementOf(EnumSet.of(Rule.FLUSH_BEFORE_ACK)), callbacks), 1)
            .isDone());
    assertEquals(0, callbacks.flushes.get());
  }

  /** Uses JFR on a real member. Nothing else syncs entries that are not committed yet. */
  @Test
  void syncsLogBeforeResponding() throws IOException {
    Path forces = directory.resolve("forces.jfr");
    try (ScriptedGroup scripted = new ScriptedGroup(directory);
        Recording recording = new Recording()) {
      var writer =
          scripted.startRealMember(RaftSafetyInterceptor.ALL_RULES).node().raft().getLogWriter();
      long last = writer.getLastIndex();
      long lastTerm = writer.getLastEntry().entry().term();
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      assertTrue(scripted.two().append(9, last, lastTerm, 1, 0).join().succeeded());
      recording.stop();
      recording.dump(forces);
    }
    String log = directory.resolve(ScriptedGroup.ONE + "/log/log-").toString();
    assertTrue(
        RecordingFile.readAllEvents(forces).stream()
            .anyMatch(force -> force.getString("path").startsWith(log)));
  }

  private RaftSafetyInterceptor interceptor(Set<Rule> rules, ManualCallbacks callbacks)
      throws IOException {
    return new RaftSafetyInterceptor(
        rules,
        VoteRecord.open(directory.resolve("votes")),
        DurableSnapshotStore.open(directory.resolve("snapshots")),
        RollbackRecovery.open(directory),
        RaftSettings.Timing.DEFAULT.electionTimeout(),
        callbacks);
  }

  private static CompletableFuture<RaftResponse> append(
      RaftSafetyInterceptor interceptor, int entries) {
    AppendRequest request =
        AppendRequest.builder()
            .withTerm(1)
            .withLeader(LocalMembershipService.toAtomix(TestRaftGroup.member(2)))
            .withPrevLogIndex(0)
            .withPrevLogTerm(0)
            .withEntries(Collections.nCopies(entries, new InitializeEntry(1, 1)))
            .withCommitIndex(0)
            .build();
    AppendResponse response =
        AppendResponse.builder()
            .withStatus(Status.OK)
            .withTerm(1)
            .withSucceeded(true)
            .withLastLogIndex(entries)
            .withLastSnapshotIndex(0)
            .build();
    return interceptor.incoming(request, ignored -> CompletableFuture.completedFuture(response));
  }
}
