package org.personalcontainers.manager.store.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.InMemoryRaftGroup;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.events.EventWriter.EventRepository;

class EventWriterTest {
  private static final MemberId PI1 = new MemberId(new NodeName("pi1"), "0123456789abcdef");
  private static final MemberId PI2 = new MemberId(new NodeName("pi2"), "fedcba9876543210");
  private static final MemberAddress ADDRESS = new MemberAddress("192.0.2.1", 7673);
  private static final ClusterEvent.Actor ANNA = new ClusterEvent.Actor("anna", "local");

  private final InMemoryRaftGroup group = new InMemoryRaftGroup();
  private final DocumentStore store = group.bootstrap(PI1, ADDRESS);
  private final Map<NodeName, EventLog> logs = new HashMap<>();
  private final TestManager one = new TestManager(PI1);
  private final TestManager two = new TestManager(PI2);
  private long nanos;

  private final class TestManager {
    final EventLog log;
    final EventWriter writer;

    TestManager(MemberId id) {
      log = new EventLog(id.node(), () -> Instant.EPOCH.plusNanos(nanos));
      logs.put(id.node(), log);
      writer =
          new EventWriter(
              log,
              group.open(id),
              (leader, events) -> Objects.requireNonNull(logs.get(leader)).addAll(events),
              () -> nanos);
    }

    void record(String message) {
      log.recordLocal(EventType.STEP_RETRYING, message);
    }

    void run() {
      nanos += EventWriter.RETRY_INTERVAL.toNanos();
      writer.runOnce();
    }

    List<String> stored() {
      return log.list().events().stream().map(event -> event.id() + " " + event.message()).toList();
    }
  }

  private void put(String name, String content) {
    DocumentWrite write =
        new DocumentWrite.Put(
            new DocumentName(name), DocumentWrite.ABSENT, DocumentContent.of(content));
    store.commit(store.role().term(), List.of(write));
  }

  private void bootstrap() {
    put("cluster", "{}");
    store.add(PI2, ADDRESS);
  }

  private long lastWrite() {
    return store.all().values().stream().mapToLong(StoredDocument::revision).max().orElseThrow();
  }

  @Test
  void keepsEventsPendingUntilBootstrap() {
    one.record("early");
    one.run();
    assertTrue(store.all().isEmpty());
    assertEquals("early", one.log.list().pending().getFirst().message());
    bootstrap();
    one.run();
    assertEquals(List.of("1 early"), one.stored());
    assertEquals(List.of(), one.log.list().pending());
  }

  @Test
  void keepsOneOrderAcrossLeaderChangeAndRestart() {
    bootstrap();
    one.record("first");
    one.run();
    group.clearLeader();
    one.record("without quorum");
    one.run();
    group.elect(PI2);
    two.record("elected");
    two.run();
    one.run();
    two.run();
    one.run();
    TestManager restarted = new TestManager(PI1);
    restarted.run();
    for (TestManager manager : List.of(one, two, restarted)) {
      assertEquals(List.of("1 first", "2 elected", "3 without quorum"), manager.stored());
      assertEquals(List.of(), manager.log.list().pending());
    }
  }

  @Test
  void storesEventOnceIfSentTwiceOrCommitOutcomeIsUnknown() {
    bootstrap();
    two.record("once");
    group.isolate(PI2);
    group.dropResponses(true);
    for (int attempt = 0; attempt < 3; attempt++) {
      two.run();
      two.run();
      one.run();
    }
    assertEquals(List.of("1 once"), one.stored());
  }

  @Test
  void writesNothingWhenIdleAndTouchesNoOtherDocument() {
    bootstrap();
    var cluster = store.get(new DocumentName("cluster"));
    one.record("only");
    one.run();
    long written = lastWrite();
    nanos += Duration.ofDays(1).toNanos();
    one.run();
    two.run();
    assertEquals(written, lastWrite());
    assertEquals(cluster, store.get(new DocumentName("cluster")));
  }

  @Test
  void limitsCommitsOfEndlessFailureButNotOfUserActions() {
    bootstrap();
    long before = lastWrite();
    for (int i = 0; i < 900; i++) {
      one.record("attempt " + i);
      one.run();
    }
    long commits = lastWrite() - before;
    assertTrue(commits <= EventWriter.BURST_COMMITS + 60, commits + " commits in 30 minutes");
    one.log.record(EventType.SECRET_SET, EventSubject.CLUSTER, ANNA, "set secret");
    one.run();
    one.run();
    assertEquals("901 set secret", one.stored().getLast());
  }

  @Test
  void retainsNewestEventsInSmallSegments() {
    bootstrap();
    for (int i = 1; i <= 1_500; i++) {
      one.record("event " + i);
      while (i % 100 == 0 && !one.log.pending().isEmpty()) {
        one.run();
      }
    }
    List<String> stored = one.stored();
    assertTrue(stored.size() >= 1_000 && stored.size() < 1_150, stored.size() + " events");
    assertEquals(
        LongStream.rangeClosed(1_501 - stored.size(), 1_500)
            .mapToObj(id -> id + " event " + id)
            .toList(),
        stored);
    assertTrue(store.all().values().stream().allMatch(each -> each.content().size() < 9_000));
  }

  @Test
  void limitsSizeOfLogWithLongMessages() {
    bootstrap();
    for (int i = 0; i < 400; i++) {
      one.record(i + "x".repeat(5_000));
    }
    while (!one.log.pending().isEmpty()) {
      one.run();
    }
    assertEquals(EventRepository.MAX_SEGMENTS + 1, store.all().size());
    assertEquals(EventLog.MAX_MESSAGE_LENGTH, one.log.list().all().getLast().message().length());
  }

  @Test
  void continuesAfterSegmentFromNewerManager() {
    bootstrap();
    put("events/000000000001", "{\"events\":[{\"unknown\":true}]}");
    one.record("next");
    one.run();
    assertEquals(List.of("1001 next"), one.stored());
  }

  @Test
  void dropsRepeatsOfFlappingEventUntilNextHour() {
    for (int i = 0; i < 100; i++) {
      one.record("down");
      one.record("up");
    }
    assertEquals(2 * EventLog.MAX_REPEATS_PER_HOUR, one.log.pending().size());
    nanos += Duration.ofHours(1).toNanos();
    one.record("down");
    assertEquals(2 * EventLog.MAX_REPEATS_PER_HOUR + 1, one.log.pending().size());
  }

  @Test
  void fullBufferKeepsUserActionsAndNewestEvents() {
    one.log.record(EventType.SECRET_SET, EventSubject.CLUSTER, ANNA, "set secret");
    for (int i = 1; i <= 2 * EventLog.MAX_PENDING; i++) {
      one.record("event " + i);
    }
    List<ClusterEvent> pending = one.log.list().pending();
    assertEquals(EventLog.MAX_PENDING, pending.size());
    assertEquals("set secret", pending.getFirst().message());
    assertEquals("event 1000", pending.getLast().message());
  }
}
