package org.personalcontainers.core.status;

import org.personalcontainers.core.value.StringValue;

/** The ID of a swarm. */
public record SwarmId(String value) implements StringValue<SwarmId> {
  public SwarmId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("swarm ID must not be blank");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
