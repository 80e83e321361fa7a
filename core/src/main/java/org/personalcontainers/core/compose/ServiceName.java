package org.personalcontainers.core.compose;

import org.personalcontainers.core.value.StringValue;

/** The name of a service within its stack. */
public record ServiceName(String value) implements StringValue<ServiceName> {
  public ServiceName {
    ComposeNameValidator.validate("service name", value, 63);
  }

  @Override
  public String toString() {
    return value;
  }
}
