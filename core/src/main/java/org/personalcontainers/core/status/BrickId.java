package org.personalcontainers.core.status;

/**
 * The ID that the manager assigned to a brick. It is stored in the marker file next to the brick
 * directory.
 */
public record BrickId(String value) implements Comparable<BrickId> {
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
  public int compareTo(BrickId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
