package org.personalcontainers.core.operation;

import org.personalcontainers.core.value.InvalidValueException;

/** The number of an operation. Numbers start at 1 and are never reused. */
public record OperationId(String value) implements Comparable<OperationId> {
  public OperationId {
    if (!value.matches("[1-9][0-9]{0,17}")) {
      throw new InvalidValueException(
          "invalid operation ID \"" + value + "\"", "use a positive number, such as 3");
    }
  }

  public static OperationId of(long number) {
    return new OperationId(Long.toString(number));
  }

  public long number() {
    return Long.parseLong(value);
  }

  @Override
  public int compareTo(OperationId other) {
    return Long.compare(number(), other.number());
  }

  @Override
  public String toString() {
    return value;
  }
}
