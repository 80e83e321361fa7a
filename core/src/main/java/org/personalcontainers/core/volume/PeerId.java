package org.personalcontainers.core.volume;

import org.personalcontainers.core.value.StringValue;

/** The UUID that a glusterd generated for itself. It is lost with the node's system disk. */
public record PeerId(String value) implements StringValue<PeerId> {
  public PeerId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("peer UUID must not be blank");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
