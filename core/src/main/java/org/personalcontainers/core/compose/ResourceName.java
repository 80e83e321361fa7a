package org.personalcontainers.core.compose;

import org.personalcontainers.core.value.StringValue;

/** The name of a network, volume, config or secret in a stack. */
public record ResourceName(String value) implements StringValue<ResourceName> {
  public ResourceName {
    ComposeNameValidator.validate("name", value, 64);
  }

  @Override
  public String toString() {
    return value;
  }
}
