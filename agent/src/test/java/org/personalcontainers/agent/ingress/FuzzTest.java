package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.docker.DockerApiClient;
import org.personalcontainers.fuzz.Fuzzer;

/**
 * Fuzzes the parsers for Docker's responses, snapshots from other agents, and Traefik's requests.
 */
class FuzzTest {
  private static final String[] TOKENS = {
    "{",
    "}",
    "[",
    "]",
    "\"",
    ":",
    ",",
    "null",
    "true",
    "false",
    "1e400",
    "\\u0000",
    "\\ud800",
    "{}",
    "[]",
    "[[[[[[",
    "\"ID\":",
    "\"Id\":",
    "\"Spec\":",
    "\"Labels\":",
    "\"traefik.enable\":",
    "\"Addr\":\"",
    "\"service\":",
    "10.0.1.5/24"
  };

  private static Fuzzer fuzz(
      String name, Class<? extends Throwable> expectedException, String... samples) {
    return Fuzzer.of(FuzzTest.class, name, expectedException).samples(samples).dictionary(TOKENS);
  }

  /** No input lets a field outside the allow-list through. */
  private static void fuzzFilter(String kind, Function<JsonNode, ObjectNode> filter) {
    fuzz("ingress-" + kind, IOException.class, FakeSwarmApi.resource("docker/" + kind + ".json"))
        .run(
            bytes -> {
              List<ObjectNode> objects = new ArrayList<>();
              DockerApiClient.readEach(
                  new ObjectMapper().createParser(bytes),
                  object -> objects.add(filter.apply(object)));
              RoutingSnapshot snapshot = new RoutingSnapshot(objects, objects, objects);
              assertFalse(snapshot.toString().contains("\"Env\""));
            });
  }

  @Test
  void filtersServices() {
    fuzzFilter("services", ResponseFilter::service);
  }

  @Test
  void filtersNetworks() {
    fuzzFilter("networks", ResponseFilter::network);
  }

  @Test
  void filtersTasks() {
    fuzzFilter("tasks", ResponseFilter::task);
  }

  @Test
  void decodesSnapshots() {
    String empty = "{\"services\":[],\"networks\":[],\"tasks\":[]}";
    String full =
        empty.replace(
            "\"services\":[]", "\"services\":" + FakeSwarmApi.resource("docker/services.json"));
    fuzz("ingress-snapshot", IOException.class, empty, full)
        .run(bytes -> assertFalse(RoutingSnapshotCodec.read(bytes).toString().contains("\"Env\"")));
  }

  @Test
  void parsesFilters() {
    fuzz(
            "ingress-filters",
            IllegalArgumentException.class,
            "{\"service\":{\"s1\":true},\"desired-state\":{\"running\":true}}",
            "{\"service\":[\"s1\",\"s2\"]}")
        .run(
            bytes -> {
              TreeMap<String, String> query = new TreeMap<>();
              query.put("filters", new String(bytes, StandardCharsets.UTF_8));
              DockerListFilters.parse(query, Set.of("service", "desired-state"))
                  .matches("service", "s1");
            });
  }
}
