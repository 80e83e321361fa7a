package org.personalcontainers.core.value;

import java.time.DateTimeException;
import java.time.ZoneId;

/** A time zone, such as {@code Europe/Berlin}. */
public record TimeZoneName(String value) implements StringValue<TimeZoneName> {
  public static final TimeZoneName UTC = new TimeZoneName("UTC");

  public TimeZoneName {
    try {
      var _ = ZoneId.of(value);
    } catch (DateTimeException e) {
      throw new InvalidValueException(
          "unknown time zone " + InvalidValueException.quoted(value),
          "use a name such as Europe/Berlin");
    }
  }

  public ZoneId id() {
    return ZoneId.of(value);
  }

  @Override
  public String toString() {
    return value;
  }
}
