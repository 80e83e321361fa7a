package org.personalcontainers.core.volume;

import org.personalcontainers.core.value.StringValue;

/** The ID that Gluster gives to a file. All copies of the file have the same one. */
public record Gfid(String value) implements StringValue<Gfid> {
  public Gfid {
    if (!isValid(value)) {
      throw new IllegalArgumentException("a GFID must be a UUID");
    }
  }

  /** Parses the 32 hexadecimal digits of the extended attribute. */
  public static Gfid fromHex(String digits) {
    return new Gfid(digits.replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-"));
  }

  public static boolean isValid(String value) {
    return value.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  }

  @Override
  public String toString() {
    return value;
  }
}
