package org.personalcontainers.core.value;

/** The name of a swarm stack. */
public record StackName(String value) implements StringValue<StackName> {
  public StackName {
    NameValidator.validate("stack name", value, NameValidator.OBJECT, 63);
  }

  @Override
  public String toString() {
    return value;
  }
}
