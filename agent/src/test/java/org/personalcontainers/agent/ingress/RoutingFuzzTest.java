package org.personalcontainers.agent.ingress;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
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
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.personalcontainers.agent.docker.client.DockerApiClient;

/**
 * Fuzzes the parsers for Docker's responses, snapshots from other agents, and Traefik's requests.
 */
class RoutingFuzzTest {
  /** No input lets a field outside the allow-list through. */
  private static void assertFiltered(byte[] bytes, Function<JsonNode, ObjectNode> filter) {
    try {
      List<ObjectNode> objects = new ArrayList<>();
      DockerApiClient.readEach(
          new ObjectMapper().createParser(bytes), object -> objects.add(filter.apply(object)));
      RoutingSnapshot snapshot = new RoutingSnapshot(objects, objects, objects);
      assertFalse(snapshot.toString().contains("\"Env\""));
    } catch (IOException _) {
      // The input is invalid.
    }
  }

  static Stream<byte[]> lists() {
    return Stream.of("services", "networks", "tasks")
        .map(kind ->
            FakeSwarmApi.resource("docker/" + kind + ".json").getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("lists")
  @FuzzTest
  void filtersServices(byte[] bytes) {
    assertFiltered(bytes, ResponseFilter::service);
  }

  @MethodSource("lists")
  @FuzzTest
  void filtersNetworks(byte[] bytes) {
    assertFiltered(bytes, ResponseFilter::network);
  }

  @MethodSource("lists")
  @FuzzTest
  void filtersTasks(byte[] bytes) {
    assertFiltered(bytes, ResponseFilter::task);
  }

  static Stream<byte[]> snapshots() {
    String empty = "{\"services\":[],\"networks\":[],\"tasks\":[]}";
    String full =
        empty.replace(
            "\"services\":[]", "\"services\":" + FakeSwarmApi.resource("docker/services.json"));
    return Stream.of(empty, full).map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("snapshots")
  @FuzzTest
  void decodesSnapshots(byte[] bytes) {
    try {
      assertFalse(RoutingSnapshotCodec.read(bytes).toString().contains("\"Env\""));
    } catch (IOException _) {
      // The input is invalid.
    }
  }

  static Stream<byte[]> filters() {
    return Stream.of(
            "{\"service\":{\"s1\":true},\"desired-state\":{\"running\":true}}",
            "{\"service\":[\"s1\",\"s2\"]}")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("filters")
  @FuzzTest
  void parsesFilters(byte[] bytes) {
    try {
      TreeMap<String, String> query = new TreeMap<>();
      query.put("filters", new String(bytes, StandardCharsets.UTF_8));
      DockerListFilters.parse(query, Set.of("service", "desired-state")).matches("service", "s1");
    } catch (IllegalArgumentException _) {
      // The input is invalid.
    }
  }
}
