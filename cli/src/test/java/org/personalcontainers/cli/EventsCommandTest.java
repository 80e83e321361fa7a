package org.personalcontainers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerResponse;
import org.yaml.snakeyaml.Yaml;

final class EventsCommandTest {
  @TempDir private Path directory = Path.of("");

  private static ClusterEvent event(long id) {
    return new ClusterEvent(
        id,
        Instant.EPOCH,
        EventType.SECRET_SET,
        ClusterEvent.Severity.INFO,
        EventSubject.Kind.SECRET.named("token"),
        Optional.of(new ClusterEvent.Actor("anna", "192.0.2.7")),
        "set secret token");
  }

  private static ServerResponse list(List<ClusterEvent> pending) {
    return ServerResponse.json(
        JsonCodec.of(EventList.class).write(new EventList(1, List.of(event(1)), pending)));
  }

  private static ServerResponse stream(long id) {
    String json = new String(JsonCodec.of(ClusterEvent.class).write(event(id)), UTF_8);
    String text = ": keep-alive\n\nid: " + id + "\ndata: " + json + "\n\n";
    return ServerResponse.stream("text/event-stream", out -> out.write(text.getBytes(UTF_8)));
  }

  @Test
  void showsStoredAndPendingEvents() throws IOException {
    try (CliFixture fixture =
        CliFixture.of(_ -> list(List.of(event(0))), "manager.sock", directory)) {
      assertEquals(
          """
          ID       TIME                  SEVERITY  TYPE        SUBJECT       ACTOR           MESSAGE
          1        1970-01-01T00:00:00Z  info      secret-set  secret/token  anna@192.0.2.7  set secret token
          pending  1970-01-01T00:00:00Z  info      secret-set  secret/token  anna@192.0.2.7  set secret token
          """,
          fixture.run("events").out());
      CliResult invalid = fixture.run("events", "--severity", "fatal");
      assertEquals(ExitCode.INVALID_INPUT, invalid.code());
      assertTrue(invalid.err().contains("expected one of: info, warning, error"), invalid.err());
    }
  }

  @Test
  void followResumesAfterOutageAndSeparatesYamlDocuments() throws IOException {
    Deque<ServerResponse> responses =
        new ArrayDeque<>(
            List.of(
                list(List.of()),
                stream(2),
                ServerResponse.text(503, "the manager is starting"),
                stream(3),
                ServerResponse.text(403, "the test is over")));
    List<String> queries = new CopyOnWriteArrayList<>();
    RequestHandler manager =
        request -> {
          queries.add(request.query().get("after") + " " + request.query().get("type"));
          return responses.remove();
        };
    try (CliFixture fixture = CliFixture.of(manager, "manager.sock", directory)) {
      CliResult result =
          fixture.run("events", "--follow", "--type", "secret-set", "--output", "yaml");
      List<Object> documents = new ArrayList<>();
      new Yaml().loadAll(result.out()).forEach(documents::add);
      assertEquals(3, documents.size(), result.toString());
      assertEquals(
          List.of(
              "null secret-set", "1 secret-set", "2 secret-set", "2 secret-set", "3 secret-set"),
          queries);
      assertTrue(result.err().contains("the manager is starting; retrying"), result.err());
    }
  }
}
