package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;

/** A follower of three members restarts after its files were changed. */
class FollowerRestartTest {
  private static final MemberId MEMBER = TestRaftGroup.member(3);
  private static final DocumentName NAME = new DocumentName("cluster");

  @TempDir Path directory;
  private TestRaftGroup group;
  private Path segment;

  @BeforeEach
  void writeAndStopFollower() {
    group =
        new TestRaftGroup(directory, 1, TestRaftGroup.SMALL_LIMITS, TestRaftGroup.NORMAL_ELECTIONS);
    group.growTo(3);
    for (String content : List.of("first", "second", "third")) {
      eventually(content + " is committed", () -> tryWrite(content));
    }
    Path export = group.directory(MEMBER).resolve("export/~index.json");
    long revision = group.leader().get(NAME).orElseThrow().revision();
    eventually(
        "the follower has exported the document",
        () ->
            Files.exists(export)
                && text(export).replace(" ", "").contains("\"cluster\":" + revision));
    group.stop(MEMBER);
    segment = group.directory(MEMBER).resolve("log/log-1.log");
  }

  private boolean tryWrite(String content) {
    AtomixStore leader = group.leader();
    long revision = leader.get(NAME).map(StoredDocument::revision).orElse(DocumentWrite.ABSENT);
    return leader.role() instanceof RaftRole.Leader(long term)
        && leader.commit(
                term, List.of(new DocumentWrite.Put(NAME, revision, DocumentContent.of(content))))
            instanceof StoreResult.Committed;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean hasLastWrite(AtomixStore store) {
    return store.get(NAME).filter(found -> found.content().text().equals("third")).isPresent();
  }

  @AfterEach
  void close() {
    group.close();
  }

  @Test
  void keepsSegmentWithCorruptEntryAndRecovers() throws IOException {
    TestRaftGroup.delete(group.directory(MEMBER).resolve("export"));
    assertKeptAndRecovered(text(segment).replace("second", "sec0nd"));
  }

  @Test
  void keepsSegmentThatLostCommittedEntries() throws IOException {
    assertKeptAndRecovered(text(segment).substring(0, text(segment).indexOf("second")));
  }

  @Test
  void keepsExportFromBeforeTheDamage() throws IOException {
    Files.writeString(
        segment, text(segment).replace("second", "sec0nd"), StandardCharsets.ISO_8859_1);

    group.open(MEMBER);

    assertEquals("third", text(group.directory(MEMBER).resolve("damaged/export/cluster.json")));
  }

  private void assertKeptAndRecovered(String damaged) throws IOException {
    Files.writeString(segment, damaged, StandardCharsets.ISO_8859_1);

    AtomixStore store = group.open(MEMBER);

    eventually("the follower has caught up", () -> group.isConsistent() && hasLastWrite(store));
    Path quarantine = group.directory(MEMBER).resolve("damaged");
    assertEquals(damaged, text(quarantine.resolve("log-1.log")));

    TestRaftGroup.delete(quarantine);
    group.stop(MEMBER);
    group.open(MEMBER);
    assertFalse(AtomixStore.hasDamagedLog(group.directory(MEMBER)), "the log is repaired");
  }

  @Test
  void ignoresIncompleteLastEntry() throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(segment));
    int end = LogDirectory.SEGMENT_HEADER_BYTES;
    while (bytes.getInt(end) > 0) {
      end += 2 * Integer.BYTES + bytes.getInt(end);
    }
    Files.write(segment, bytes.put(end, new byte[] {0, 0, 0, 90, 1, 2, 3, 4, 5, 6, 7}).array());

    group.open(MEMBER);

    assertFalse(AtomixStore.hasDamagedLog(group.directory(MEMBER)));
  }

  @Test
  void staysReadableButLeavesRaftWhileDiskIsFull() throws IOException {
    RaftSettings.DiskLimits alwaysFull =
        new RaftSettings.DiskLimits(1 << 20, 1000, 1 << 20, Long.MAX_VALUE);
    RaftSettings settings =
        new RaftSettings(
            MEMBER,
            TestRaftGroup.address(MEMBER),
            group.directory(MEMBER),
            TestRaftGroup.NORMAL_ELECTIONS,
            alwaysFull);
    try (AtomixStore store =
        AtomixStore.open(
            settings,
            group.network().endpoint(MEMBER),
            (message, _) -> group.fatalErrors().add(message))) {
      eventually(
          "it follows the leader",
          () -> store.role() instanceof RaftRole.Follower || hasLastWrite(store));
      eventually("the others commit", () -> tryWrite("third"));

      eventually("it is suspended", () -> store.role() instanceof RaftRole.NoLeader);
      eventually("the documents are readable", () -> hasLastWrite(store));
      assertEquals(List.of(), List.copyOf(group.fatalErrors()));
    }
  }

  @Test
  void startsDespiteEmptyLockFile() throws IOException {
    Files.write(segment.resolveSibling(".log.lock"), new byte[0]);

    AtomixStore store = group.open(MEMBER);

    eventually("it follows the leader", () -> store.role() instanceof RaftRole.Follower);
  }

  @Test
  void closesExporterThatWasNeverStarted() throws IOException {
    DocumentExporter neverStarted = new DocumentExporter(directory.resolve("export"));

    assertDoesNotThrow(neverStarted::close);
  }

  @Test
  void servesExportAfterRestartWithoutQuorum() {
    group.stop(TestRaftGroup.member(1));
    group.stop(TestRaftGroup.member(2));

    AtomixStore store = group.open(MEMBER);

    eventually("the documents are readable", () -> hasLastWrite(store));
    assertInstanceOf(RaftRole.NoLeader.class, store.role());
    group.open(TestRaftGroup.member(1));
    eventually("a new write is committed", () -> tryWrite("fourth"));
    eventually("it replaces the export", () -> !hasLastWrite(store));
  }

  @Test
  void stopsServingExportOfLostLogWhenItFollowsLeader() throws IOException {
    group.stop(TestRaftGroup.member(1));
    group.stop(TestRaftGroup.member(2));
    TestRaftGroup.delete(group.directory(MEMBER).resolve("log"));
    AtomixStore store = group.open(MEMBER);
    eventually("the documents are readable", () -> hasLastWrite(store));
    ScriptedMember leader = new ScriptedMember(group.network(), TestRaftGroup.member(1), MEMBER);

    eventually(
        "it follows a leader with an empty log, and has no documents",
        () -> {
          leader.append(100, 0, 0, 0, 0).join();
          return store.role() instanceof RaftRole.Follower && !hasLastWrite(store);
        });
  }
}
