package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.personalcontainers.agent.docker.client.DockerApiClient;

/**
 * Encodes and decodes the snapshots that agents exchange. Received objects are filtered field by
 * field, like Docker's responses.
 */
final class RoutingSnapshotCodec {
  /** Enough for several thousand tasks. */
  static final int MAX_BYTES = 2 << 20;

  private static final String SERVICES = "services";
  private static final String NETWORKS = "networks";
  private static final String TASKS = "tasks";

  private static final Map<String, Function<JsonNode, ObjectNode>> FILTERS =
      Map.of(
          SERVICES,
          ResponseFilter::service,
          NETWORKS,
          ResponseFilter::network,
          TASKS,
          ResponseFilter::task);

  private static final ObjectMapper JSON = new ObjectMapper();

  private RoutingSnapshotCodec() {}

  static byte[] write(RoutingSnapshot snapshot) throws IOException {
    byte[] json =
        JSON.writeValueAsBytes(
            Map.of(
                SERVICES,
                snapshot.services(),
                NETWORKS,
                snapshot.networks(),
                TASKS,
                snapshot.tasks()));
    checkSize(json);
    return json;
  }

  static RoutingSnapshot read(byte[] json) throws IOException {
    checkSize(json);
    try (JsonParser parser = JSON.createParser(json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IOException("the routing snapshot is not a JSON object");
      }
      return read(parser);
    }
  }

  private static void checkSize(byte[] json) throws IOException {
    if (json.length > MAX_BYTES) {
      throw new IOException("the routing snapshot exceeds the size limit");
    }
  }

  /**
   * Skips unknown fields, which another version may send. A missing list is an error, because
   * treating it as empty would remove all routes.
   */
  private static RoutingSnapshot read(JsonParser parser) throws IOException {
    Map<String, List<ObjectNode>> lists = new HashMap<>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String kind = parser.currentName();
      if (FILTERS.containsKey(kind)) {
        Function<JsonNode, ObjectNode> filter = FILTERS.get(kind);
        List<ObjectNode> objects = new ArrayList<>();
        DockerApiClient.readEach(parser, object -> objects.add(filter.apply(object)));
        lists.put(kind, objects);
      } else {
        parser.nextToken();
        parser.skipChildren();
      }
    }
    return new RoutingSnapshot(list(lists, SERVICES), list(lists, NETWORKS), list(lists, TASKS));
  }

  private static List<ObjectNode> list(Map<String, List<ObjectNode>> lists, String kind)
      throws IOException {
    List<ObjectNode> list = lists.get(kind);
    if (list == null) {
      throw new IOException("the routing snapshot has no \"" + kind + "\" field");
    }
    return list;
  }
}
