package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.EventList;
import org.personalcontainers.core.api.EventSubject;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.http.ServerResponse;
import org.yaml.snakeyaml.Yaml;

/** Tests {@code pcctl events --follow} while the manager restarts. */
final class EventsFollowTest {
  @TempDir private Path directory = Path.of("");

  private static ServerResponse event(long number, String text) {
    ClusterEvent event =
        new ClusterEvent(
            number,
            Instant.EPOCH,
            EventType.SPEC_CHANGED,
            ClusterEvent.Severity.INFO,
            EventSubject.CLUSTER,
            Optional.empty(),
            text);
    return ServerResponse.json(
        JsonCodec.of(EventList.class).write(new EventList(number, List.of(event), List.of())));
  }

  @Test
  void survivesManagerRestartAndSeparatesYamlDocuments() throws IOException {
    Deque<ServerResponse> responses =
        new ArrayDeque<>(
            List.of(
                event(1, "first"),
                ServerResponse.text(503, "the manager is starting"),
                event(2, "second"),
                ServerResponse.text(403, "the test is over")));
    try (CliFixture fixture = CliFixture.of(_ -> responses.remove(), "manager.sock", directory)) {
      CliResult result = fixture.run("events", "--follow", "--output", "yaml");
      List<Object> documents = new ArrayList<>();
      new Yaml().loadAll(result.out()).forEach(documents::add);
      assertEquals(2, documents.size(), result.toString());
    }
  }
}
