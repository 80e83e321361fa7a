package org.personalcontainers.core.volume;

import org.personalcontainers.core.value.StringValue;

/** The ID of a Gluster volume. */
public record VolumeId(String value) implements StringValue<VolumeId> {
  public VolumeId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("volume ID must not be blank");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
