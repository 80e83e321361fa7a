package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Tracks swarm nodes that have not reported a host name yet. Most of them are still joining, but
 * some had their join interrupted. Swarm marks neither kind as down while its leader stays the
 * same, and marks both as down soon after a leader change.
 */
public final class JoiningNodeTracker {
  /**
   * Docker waits 20 s for a join and then continues it in the background. A node that reboots
   * during the join reports its node ID later, and counts as a swarm manager until then. A longer
   * timeout therefore prolongs the time with too few swarm managers.
   */
  private static final long JOIN_TIMEOUT_NANOS = Duration.ofSeconds(45).toNanos();

  private final LongSupplier nanoClock;
  private final Map<String, Long> firstObserved = new HashMap<>();

  public JoiningNodeTracker(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Returns a copy of the node list in which a node without a host name is down only after the join
   * timeout.
   */
  public synchronized JsonNode adjustStates(JsonNode nodes) {
    long now = nanoClock.getAsLong();
    Set<String> joining = new HashSet<>();
    JsonNode adjusted = nodes.deepCopy();
    for (JsonNode node : adjusted) {
      if (node instanceof ObjectNode member && isJoining(member)) {
        String id = member.path("ID").asText();
        joining.add(id);
        boolean timedOut = now - firstObserved.computeIfAbsent(id, _ -> now) >= JOIN_TIMEOUT_NANOS;
        member.putObject("Status").put("State", timedOut ? "down" : "unknown");
      }
    }
    firstObserved.keySet().retainAll(joining);
    return adjusted;
  }

  private static boolean isJoining(JsonNode node) {
    return SwarmNodeMapper.lacksHostname(node)
        && !node.path("Status").path("State").asText().equals("ready");
  }
}
