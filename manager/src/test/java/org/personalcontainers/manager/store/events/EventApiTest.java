package org.personalcontainers.manager.store.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.store.Eventually.eventually;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.api.ApiFixture;
import org.personalcontainers.manager.api.ManagerApi;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

class EventApiTest {
  private static final String STREAM = "/v1/events/stream";

  private final ApiFixture fixture = ApiFixture.of("nothing-to-do");
  private final ManagerApi api = fixture.api();
  private final EventLog log = fixture.eventLog();
  private final List<EventRecord> stored = new ArrayList<>();
  private final ByteArrayOutputStream streamed = new ByteArrayOutputStream();

  EventApiTest() {
    store(EventType.STACK_DEPLOYED, EventSubject.Kind.STACK.named("blog"));
    store(EventType.STEP_RETRYING, EventSubject.Kind.STACK.named("wiki"));
    store(EventType.STEP_FAILED, EventSubject.Kind.NODE.named("blog"));
  }

  private void store(EventType type, EventSubject subject) {
    log.record(type, subject, "line one\nline two");
    EventRecord record = log.pending().getLast();
    stored.add(new EventRecord(record.key(), record.event().withId(stored.size() + 1)));
    log.setStored(List.copyOf(stored));
  }

  private static ServerRequest request(
      String method, String path, String query, Map<String, String> headers) {
    SortedMap<String, String> parameters = new TreeMap<>();
    for (String pair : query.split("&", -1)) {
      if (!pair.isEmpty()) {
        parameters.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
      }
    }
    RemotePeer anna = new RemotePeer.LocalUser("anna", "pcctl");
    return new ServerRequest(
        method, path, parameters, new byte[0], anna, Optional.empty(), headers);
  }

  private ServerResponse send(String method, String path, String query) throws Exception {
    return api.handle(request(method, path, query, Map.of()));
  }

  private FutureTask<Boolean> startStream(ServerResponse response) {
    assertEquals("text/event-stream", response.type());
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          response.streamBody().orElseThrow().writeTo(streamed);
          return true;
        });
    Thread.startVirtualThread(task);
    return task;
  }

  private List<String> streamedIds() {
    return streamed.toString(UTF_8).lines().filter(line -> line.startsWith("id: ")).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "'', '[1, 2, 3]', 3",
    "type=step-retrying, [2], 3",
    "severity=warning, '[2, 3]', 3",
    "subject=stack, '[1, 2]', 3",
    "subject=stack/blog, [1], 3",
    "after=2, [3], 3",
    "limit=2, '[2, 3]', 3",
    "after=0&limit=2, '[1, 2]', 2",
    "after=1&limit=0, [], 1"
  })
  void filtersList(String query, String ids, long last) throws Exception {
    EventList list = JsonCodec.of(EventList.class).read(send("GET", "/v1/events", query).body());
    assertEquals(ids, list.all().stream().map(ClusterEvent::id).toList().toString());
    assertEquals(last, list.last());
  }

  @ParameterizedTest
  @CsvSource({"type=nothing", "severity=fatal", "subject=blog", "limit=-1"})
  void rejectsInvalidFilter(String query) throws Exception {
    assertEquals(400, send("GET", "/v1/events", query).status());
  }

  @Test
  void recordsChangeWithActorButNotDryRun() throws Exception {
    send("POST", "/v1/nodes/pi2/drain", "dry_run=true");
    assertEquals(List.of(), log.list().pending());
    assertEquals(200, send("POST", "/v1/nodes/pi2/drain", "").status());
    ClusterEvent event = log.list().pending().getFirst();
    assertEquals(EventType.NODE_UPDATED, event.type());
    assertEquals("node/pi2", event.subject().toString());
    assertEquals(Optional.of(new ClusterEvent.Actor("anna", "local")), event.actor());
  }

  @Test
  void streamResumesAfterLastEventIdAndEndsOnShutdown() throws Exception {
    ServerRequest request = request("GET", STREAM, "after=0", Map.of("last-event-id", "2"));
    FutureTask<Boolean> stream = startStream(api.handle(request));
    eventually("the past event is sent", () -> streamedIds().equals(List.of("id: 3")));
    store(EventType.SPEC_CHANGED, EventSubject.CLUSTER);
    eventually("the new event is sent", () -> streamedIds().equals(List.of("id: 3", "id: 4")));
    log.shutDown();
    assertTrue(stream.get(10, TimeUnit.SECONDS));
    assertTrue(streamed.toString(UTF_8).endsWith("\"message\":\"line one line two\"}\n\n"));
  }

  @Test
  void idleStreamSendsKeepAliveComments() throws Exception {
    new EventStream(log, _ -> true, () -> streamed.size() < 20, Duration.ofMillis(1))
        .write(3, streamed);
    assertEquals(": keep-alive\n\n: keep-alive\n\n", streamed.toString(UTF_8));
  }

  @Test
  void managerWithoutLeaderListsEventsButDoesNotStream() throws Exception {
    ApiFixture leaderless = new ApiFixture(FakeClusterAccess.justStarted());
    leaderless.eventLog().recordLocal(EventType.MANAGER_DISCONNECTED, "lost");
    assertEquals(503, leaderless.api().handle(request("GET", STREAM, "", Map.of())).status());
    ServerResponse list = leaderless.api().handle(request("GET", "/v1/events", "", Map.of()));
    assertFalse(JsonCodec.of(EventList.class).read(list.body()).pending().isEmpty());
  }

  @Test
  void limitsOpenStreamsPerUser() throws Exception {
    ServerResponse concurrent = send("GET", STREAM, "after=2");
    List<FutureTask<Boolean>> streams = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      streams.add(startStream(send("GET", STREAM, "after=2")));
      eventually(
          "the stream is open",
          () ->
              streamedIds().size() == streams.size() && streamed.toString(UTF_8).endsWith("\n\n"));
    }
    assertEquals(429, send("GET", STREAM, "").status());
    assertTrue(startStream(concurrent).get(10, TimeUnit.SECONDS));
    Caller ben = new Caller("ben", UserRole.VIEWER, "local");
    assertEquals(200, api.handleAs(request("GET", STREAM, "", Map.of()), ben).status());

    log.shutDown();
    for (FutureTask<Boolean> stream : streams) {
      assertTrue(stream.get(10, TimeUnit.SECONDS));
    }
    assertEquals(200, send("GET", STREAM, "").status());
  }
}
