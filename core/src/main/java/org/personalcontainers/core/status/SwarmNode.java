package org.personalcontainers.core.status;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A node as reported by the swarm managers.
 *
 * @param version the version that an update must specify; swarm rejects updates based on an older
 *     version
 * @param createdAt when the node joined the swarm; empty if Docker reports no valid time
 * @param architecture as the kernel names it, such as aarch64; empty if it is unknown
 */
public record SwarmNode(
    SwarmNodeId id,
    NodeName hostname,
    IpAddress address,
    SwarmRole role,
    Availability availability,
    SortedMap<LabelName, String> labels,
    State state,
    long version,
    Optional<Instant> createdAt,
    Optional<String> architecture) {
  public SwarmNode {
    labels = SortedCopies.copy(labels);
  }

  /** Creates a node without a creation time. */
  public SwarmNode(
      SwarmNodeId id,
      NodeName hostname,
      IpAddress address,
      SwarmRole role,
      Availability availability,
      SortedMap<LabelName, String> labels,
      State state,
      long version) {
    this(
        id,
        hostname,
        address,
        role,
        availability,
        labels,
        state,
        version,
        Optional.empty(),
        Optional.empty());
  }

  public SwarmNode withRole(SwarmRole newRole) {
    return new SwarmNode(
        id,
        hostname,
        address,
        newRole,
        availability,
        labels,
        state,
        version + 1,
        createdAt,
        architecture);
  }

  public SwarmNode withState(State newState) {
    return new SwarmNode(
        id,
        hostname,
        address,
        role,
        availability,
        labels,
        newState,
        version + 1,
        createdAt,
        architecture);
  }

  public SwarmNode withAvailability(Availability newAvailability) {
    return new SwarmNode(
        id,
        hostname,
        address,
        role,
        newAvailability,
        labels,
        state,
        version + 1,
        createdAt,
        architecture);
  }

  public SwarmNode withLabels(SortedMap<LabelName, String> newLabels) {
    return new SwarmNode(
        id,
        hostname,
        address,
        role,
        availability,
        newLabels,
        state,
        version + 1,
        createdAt,
        architecture);
  }

  public boolean isReady() {
    return state == State.READY;
  }

  public boolean isDown() {
    return state == State.DOWN;
  }

  /**
   * Creates a node that was admitted but has not yet reported its host name and address. Its ID
   * serves as its name.
   */
  public static SwarmNode unregistered(SwarmNodeId id) {
    return new SwarmNode(
        id,
        new NodeName(id.value()),
        IpAddress.UNSPECIFIED,
        SwarmRole.WORKER,
        Availability.ACTIVE,
        new TreeMap<>(),
        State.UNKNOWN,
        0);
  }

  /**
   * Returns whether the node's join was interrupted before it registered. No machine will ever use
   * this ID.
   */
  public boolean isAbandonedJoin() {
    return state == State.DOWN && isUnregistered();
  }

  /** Returns whether the node has not yet reported its host name and address. */
  public boolean isUnregistered() {
    return address.equals(IpAddress.UNSPECIFIED) && hostname.value().equals(id.value());
  }

  /** Whether the swarm managers receive the node's heartbeats. */
  public enum State {
    READY,
    DOWN,
    /** The state after a leader election, until the node reports in. */
    UNKNOWN
  }
}
