package org.personalcontainers.core.value;

/** A typed name or ID that wraps one string and sorts by it. */
public interface StringValue<T extends StringValue<T>> extends Comparable<T> {
  String value();

  @Override
  default int compareTo(T other) {
    return value().compareTo(other.value());
  }
}
