package org.personalcontainers.core.ledger;

import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.value.NodeName;

/** The creation state of the cluster's swarm. */
public sealed interface SwarmRecord {
  /** Describes the state for error messages. */
  default String describe() {
    return switch (this) {
      case NotCreated() -> "not created";
      case Pending(NodeName node) -> "pending on " + node;
      case Created(SwarmId id) -> "created with ID " + id;
    };
  }

  record NotCreated() implements SwarmRecord {}

  /**
   * The swarm will be created on this node only. Only this node can report whether it already
   * exists.
   */
  record Pending(NodeName node) implements SwarmRecord {}

  record Created(SwarmId id) implements SwarmRecord {}
}
