package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.personalcontainers.core.port.SwarmNodeUpdate;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/** Converts between the JSON of {@code GET /nodes} and the swarm status types. */
public final class SwarmNodeMapper {
  private SwarmNodeMapper() {}

  public static SortedMap<SwarmNodeId, SwarmNode> parseAll(JsonNode list) {
    TreeMap<SwarmNodeId, SwarmNode> members = new TreeMap<>();
    for (JsonNode node : list) {
      SwarmNode member = parse(node);
      members.put(member.id(), member);
    }
    return members;
  }

  public static SwarmNode parse(JsonNode node) {
    JsonNode spec = node.path("Spec");
    String id = node.path("ID").asText();
    return new SwarmNode(
        new SwarmNodeId(id),
        hostname(node.path("Description").path("Hostname").asText(), id),
        address(node),
        role(node),
        availability(spec),
        labels(spec),
        state(node),
        version(node),
        createdAt(node),
        Optional.ofNullable(node.at("/Description/Platform/Architecture").textValue()));
  }

  public static Optional<Instant> createdAt(JsonNode node) {
    try {
      return Optional.of(Instant.parse(node.path("CreatedAt").asText()));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  public static long version(JsonNode object) {
    return object.path("Version").path("Index").asLong();
  }

  /**
   * Falls back to the node ID, which never matches a node in the cluster spec. A joining node has
   * no host name yet, and a foreign node's host name may not be a valid node name.
   */
  private static NodeName hostname(String reported, String id) {
    try {
      return new NodeName(NodeName.withoutDomain(reported));
    } catch (InvalidValueException e) {
      return new NodeName(id);
    }
  }

  static boolean lacksHostname(JsonNode node) {
    return node.path("Description").path("Hostname").asText().isEmpty();
  }

  /**
   * Prefers a swarm manager's listen address, because its status address can be 0.0.0.0 or
   * 127.0.0.1. A node without a host name gets no address, although it may already vote.
   */
  private static IpAddress address(JsonNode node) {
    if (lacksHostname(node)) {
      return IpAddress.UNSPECIFIED;
    }
    String listenAddress = node.path("ManagerStatus").path("Addr").asText();
    int colon = listenAddress.lastIndexOf(':');
    String host =
        colon < 0 ? node.path("Status").path("Addr").asText() : listenAddress.substring(0, colon);
    try {
      return new IpAddress(host.replace("[", "").replace("]", ""));
    } catch (InvalidValueException e) {
      return IpAddress.UNSPECIFIED;
    }
  }

  /**
   * A node whose join is unfinished or was interrupted can have the manager role without being in
   * the swarm's Raft group. It counts as a worker: swarm removes it like one and cannot demote it.
   */
  private static SwarmRole role(JsonNode node) {
    boolean hasManagerRole = node.path("Spec").path("Role").asText().equals("manager");
    boolean neverJoinedRaft =
        (lacksHostname(node) || state(node) == SwarmNode.State.DOWN)
            && node.path("ManagerStatus").isEmpty();
    return hasManagerRole && !neverJoinedRaft ? SwarmRole.MANAGER : SwarmRole.WORKER;
  }

  private static Availability availability(JsonNode spec) {
    return switch (spec.path("Availability").asText()) {
      case "drain" -> Availability.DRAIN;
      case "pause" -> Availability.PAUSE;
      default -> Availability.ACTIVE;
    };
  }

  /** Ignores labels whose names are not valid in the cluster spec. Other tools own them. */
  public static SortedMap<LabelName, String> labels(JsonNode spec) {
    TreeMap<LabelName, String> labels = new TreeMap<>();
    for (Map.Entry<String, JsonNode> label : spec.path("Labels").properties()) {
      if (isValidLabelName(label.getKey())) {
        labels.put(new LabelName(label.getKey()), label.getValue().asText());
      }
    }
    return labels;
  }

  private static boolean isValidLabelName(String label) {
    try {
      return new LabelName(label).value().equals(label);
    } catch (InvalidValueException e) {
      return false;
    }
  }

  private static SwarmNode.State state(JsonNode node) {
    return switch (node.path("Status").path("State").asText()) {
      case "ready" -> SwarmNode.State.READY;
      case "down" -> SwarmNode.State.DOWN;
      default -> SwarmNode.State.UNKNOWN;
    };
  }

  /** Returns the node's spec with the change applied. Unknown fields are preserved. */
  public static ObjectNode updatedSpec(JsonNode node, SwarmNodeUpdate change) {
    ObjectNode spec = node.path("Spec").deepCopy();
    switch (change) {
      case SwarmNodeUpdate.ToAvailability(var availability) ->
          spec.put("Availability", availability.name().toLowerCase(Locale.ROOT));
      case SwarmNodeUpdate.ToRole(var role) ->
          spec.put("Role", role.name().toLowerCase(Locale.ROOT));
    }
    return spec;
  }

  public static ObjectNode relabeledSpec(JsonNode node, SortedMap<LabelName, String> labels) {
    ObjectNode spec = node.path("Spec").deepCopy();
    ObjectNode all = spec.withObject("/Labels");
    List<String> present = new ArrayList<>();
    all.fieldNames().forEachRemaining(present::add);
    present.stream().filter(SwarmNodeMapper::isValidLabelName).forEach(all::remove);
    labels.forEach((name, value) -> all.put(name.value(), value));
    return spec;
  }

  public static SwarmStatus toSwarmStatus(
      JsonNode nodes,
      JsonNode networks,
      JsonNode swarm,
      Fact<SortedMap<StackName, StackStatus>> stacks) {
    SortedMap<SwarmNodeId, SwarmNode> members = parseAll(nodes);
    return new SwarmStatus(
        new SwarmId(swarm.path("ID").asText()),
        latestVersion(swarm, members, stacks),
        heartbeat(swarm),
        version(swarm),
        members,
        DockerNetworkMapper.swarmNetworks(networks),
        stacks);
  }

  /** All object versions in a swarm are indexes into the same Raft log. */
  private static long latestVersion(
      JsonNode swarm,
      SortedMap<SwarmNodeId, SwarmNode> members,
      Fact<SortedMap<StackName, StackStatus>> stacks) {
    LongStream all =
        LongStream.concat(
            members.values().stream().mapToLong(SwarmNode::version),
            stacks.ifKnown().stream()
                .flatMap(known -> known.values().stream())
                .mapToLong(StackStatus::asOf));
    return Math.max(version(swarm), all.max().orElse(0));
  }

  static Duration heartbeat(JsonNode swarm) {
    return Duration.ofNanos(swarm.path("Spec").path("Dispatcher").path("HeartbeatPeriod").asLong());
  }
}
