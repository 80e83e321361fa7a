package org.personalcontainers.core.compose;

import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/** The name of a service in the swarm. For a service of a stack, it is STACK_SERVICE. */
public record SwarmServiceName(String value) implements StringValue<SwarmServiceName> {
  private static final Pattern VALID = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}");

  public SwarmServiceName {
    if (!isValid(value)) {
      throw new InvalidValueException(
          "invalid service name " + InvalidValueException.quoted(value),
          "use up to 63 letters, digits, dots, hyphens and underscores");
    }
  }

  public static boolean isValid(String value) {
    return VALID.matcher(value).matches();
  }

  @Override
  public String toString() {
    return value;
  }
}
