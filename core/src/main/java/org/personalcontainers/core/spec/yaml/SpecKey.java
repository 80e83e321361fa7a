package org.personalcontainers.core.spec.yaml;

import java.util.Optional;

/** A key with a scalar value. It is optional unless it is required or has a default. */
record SpecKey<T>(
    String name, ScalarType<T> type, boolean isRequired, Optional<Default<T>> fallback) {
  /** A default, and the reason for it that {@code pcctl cluster show} prints. */
  record Default<T>(T value, String reason) {}

  SpecKey(String name, ScalarType<T> type) {
    this(name, type, false, Optional.empty());
  }

  SpecKey<T> required() {
    return new SpecKey<>(name, type, true, Optional.empty());
  }

  SpecKey<T> orDefault(T value, String reason) {
    return new SpecKey<>(name, type, false, Optional.of(new Default<>(value, reason)));
  }

  SpecKey<T> withExample(String example) {
    return new SpecKey<>(
        name, new ScalarType<>(example, type.parse(), type.format()), isRequired, fallback);
  }
}
