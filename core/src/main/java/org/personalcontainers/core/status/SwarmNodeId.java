package org.personalcontainers.core.status;

import org.personalcontainers.core.value.StringValue;

/** The ID of a node in a swarm. A node that rejoins gets a new ID. */
public record SwarmNodeId(String value) implements StringValue<SwarmNodeId> {
  public SwarmNodeId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("swarm node ID must not be blank");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
