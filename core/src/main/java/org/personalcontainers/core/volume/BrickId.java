package org.personalcontainers.core.volume;

import org.personalcontainers.core.value.StringValue;

/**
 * The ID that the manager assigned to a brick. It is stored in the marker file next to the brick
 * directory.
 */
public record BrickId(String value) implements StringValue<BrickId> {
  public BrickId {
    if (value.isBlank()) {
      throw new IllegalArgumentException("brick ID must not be blank");
    }
  }

  /** An adopted brick has no marker file. Its volume-id xattr identifies it. */
  public static BrickId adopted(VolumeId volume) {
    return new BrickId("adopted/" + volume);
  }

  @Override
  public String toString() {
    return value;
  }
}
