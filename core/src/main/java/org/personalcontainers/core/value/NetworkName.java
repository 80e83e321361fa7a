package org.personalcontainers.core.value;

/** The name of a Docker network. */
public record NetworkName(String value) implements StringValue<NetworkName> {
  public NetworkName {
    NameValidator.validate("network name", value, NameValidator.OBJECT, 64);
  }

  @Override
  public String toString() {
    return value;
  }
}
