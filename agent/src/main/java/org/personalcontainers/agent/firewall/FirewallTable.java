package org.personalcontainers.agent.firewall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.SortedCopies;

/**
 * The agent's nftables table, as nft lists it.
 *
 * @param definitions the chains and rules; other versions of nft can format them differently
 * @param nodes the allowed addresses
 */
public record FirewallTable(List<JsonNode> definitions, SortedSet<IpAddress> nodes) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public FirewallTable {
    definitions = List.copyOf(definitions);
    nodes = SortedCopies.copy(nodes);
  }

  /** Returns empty if a set contains an element that is not a single address. */
  public static Optional<FirewallTable> parse(String json) throws IOException {
    JsonNode objects = JSON.readTree(json).path("nftables");
    return InvalidValueException.ifValid(
        () -> new FirewallTable(parseDefinitions(objects), nodes(objects)));
  }

  private static List<JsonNode> parseDefinitions(JsonNode objects) {
    List<JsonNode> definitions = new ArrayList<>();
    for (JsonNode object : objects) {
      if (object.has("chain") || object.has("rule")) {
        object.forEach(FirewallTable::dropHandle);
        definitions.add(object);
      }
    }
    return definitions;
  }

  /** Handles change each time the table is loaded. */
  private static void dropHandle(JsonNode entry) {
    if (entry instanceof ObjectNode fields) {
      fields.remove("handle");
    }
  }

  private static SortedSet<IpAddress> nodes(JsonNode objects) {
    TreeSet<IpAddress> nodes = new TreeSet<>();
    for (JsonNode object : objects) {
      for (JsonNode element : object.path("set").path("elem")) {
        nodes.add(new IpAddress(element.asText()));
      }
    }
    return nodes;
  }

  long ruleCount() {
    return definitions.stream().filter(entry -> entry.has("rule")).count();
  }
}
