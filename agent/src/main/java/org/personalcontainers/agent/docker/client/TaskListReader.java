package org.personalcontainers.agent.docker.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses {@code GET /tasks} one task at a time and retains only the needed fields. Swarm stores
 * five old tasks for each running one, each with a full spec, so a single JSON tree would fill the
 * agent's heap.
 */
public final class TaskListReader {
  public static final String KIND = "/tasks";

  private static final Set<String> RETAINED_FIELDS =
      Set.of("ServiceID", "Slot", "NodeID", "CreatedAt", "Spec", "DesiredState", "Status");

  private final ArrayNode tasks = JsonNodeFactory.instance.arrayNode();
  private final Map<JsonNode, JsonNode> specs = new HashMap<>();

  private TaskListReader() {}

  public static JsonNode read(InputStream body) throws IOException {
    TaskListReader reader = new TaskListReader();
    DockerApiClient.readEach(body, reader::add);
    return reader.tasks;
  }

  private void add(JsonNode task) {
    if (task instanceof ObjectNode fields) {
      fields.retain(RETAINED_FIELDS);
      Optional.ofNullable(fields.get("Spec"))
          .ifPresent(spec -> fields.replace("Spec", intern(spec)));
    }
    tasks.add(task);
  }

  /** Tasks of the same service share one spec instance. */
  private JsonNode intern(JsonNode spec) {
    return specs.computeIfAbsent(spec, same -> same);
  }
}
