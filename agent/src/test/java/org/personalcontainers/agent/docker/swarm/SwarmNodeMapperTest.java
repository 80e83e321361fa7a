package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.NodeName;

class SwarmNodeMapperTest {
  private static final String ID = "0123456789abcdefghijklmno";

  @ParameterizedTest
  @CsvSource({"pi1, pi1", "srv1.example.org, srv1", "Pi4.local, pi4", "my_pi, " + ID, "'', " + ID})
  void derivesNodeNameFromHostname(String reported, String name) {
    ObjectNode node = JsonNodeFactory.instance.objectNode().put("ID", ID);
    node.putObject("Description").put("Hostname", reported);
    assertEquals(new NodeName(name), SwarmNodeMapper.parse(node).hostname());
  }

  /** Swarm's entry for pi3 after the only swarm manager lost power while pi3 was joining. */
  @Test
  void managerThatNeverJoinedRaftCountsAsWorker() throws Exception {
    String down =
        """
        {"ID": "lgz5bwsjfabrqkaujjewrcueh", "Spec": {"Role": "manager", "Availability": "active"},
         "Description": {"Hostname": "pi3"}, "Status": {"State": "down"}%s}
        """;
    assertEquals(SwarmRole.WORKER, SwarmNodeMapper.parse(json(down.formatted(""))).role());
    String unreachable = ", \"ManagerStatus\": {\"Reachability\": \"unreachable\"}";
    assertEquals(
        SwarmRole.MANAGER, SwarmNodeMapper.parse(json(down.formatted(unreachable))).role());
    String joining = down.formatted("").replace("down", "ready");
    assertEquals(SwarmRole.MANAGER, SwarmNodeMapper.parse(json(joining)).role());
  }

  /** Swarm's entry for pi2 after a power cut during its join. */
  @ParameterizedTest
  @ValueSource(strings = {"unknown", "down"})
  void nodeWithoutHostnameIsDownAfterTimeout(String state) throws Exception {
    JsonNode nodes =
        json(
            """
            [{"ID": "%s", "Spec": {"Role": "manager"}, "Description": {},
              "Status": {"State": "%s"}}]
            """
                .formatted(ID, state));
    long[] nanos = {5};
    JoiningNodeTracker tracker = new JoiningNodeTracker(() -> nanos[0]);
    assertFalse(only(tracker.adjustStates(nodes)).isAbandonedJoin());
    nanos[0] += Duration.ofSeconds(44).toNanos();
    assertEquals(SwarmNode.State.UNKNOWN, only(tracker.adjustStates(nodes)).state());
    nanos[0] += Duration.ofSeconds(1).toNanos();
    SwarmNode timedOut = only(tracker.adjustStates(nodes));
    assertTrue(timedOut.isAbandonedJoin());
    assertEquals(SwarmRole.WORKER, timedOut.role());

    ((ObjectNode) nodes.get(0)).putObject("ManagerStatus").put("Addr", "192.168.1.12:2377");
    SwarmNode voter = only(tracker.adjustStates(nodes));
    assertTrue(voter.isAbandonedJoin());
    assertEquals(SwarmRole.MANAGER, voter.role());

    ((ObjectNode) nodes.get(0)).putObject("Description").put("Hostname", "my_pi");
    assertFalse(only(tracker.adjustStates(nodes)).isAbandonedJoin());
  }

  private static SwarmNode only(JsonNode nodes) {
    return SwarmNodeMapper.parseAll(nodes).values().iterator().next();
  }

  private static JsonNode json(String text) throws JsonProcessingException {
    return new ObjectMapper().readTree(text);
  }
}
