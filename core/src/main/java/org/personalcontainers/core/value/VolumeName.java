package org.personalcontainers.core.value;

/** The name of a volume, which is also its name in Gluster. */
public record VolumeName(String value) implements StringValue<VolumeName> {
  public VolumeName {
    NameValidator.validate("volume name", value, NameValidator.OBJECT, 64);
  }

  @Override
  public String toString() {
    return value;
  }
}
