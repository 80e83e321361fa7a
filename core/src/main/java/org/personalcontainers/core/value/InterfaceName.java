package org.personalcontainers.core.value;

import java.util.regex.Pattern;

/** The name of a Linux network interface, such as eth0 or eth0.20. */
public record InterfaceName(String value) {
  private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,14}");

  public InterfaceName {
    if (!PATTERN.matcher(value).matches()) {
      throw new InvalidValueException(
          "invalid network interface name " + InvalidValueException.quoted(value),
          "use a name such as eth0");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
