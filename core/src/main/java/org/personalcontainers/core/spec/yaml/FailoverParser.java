package org.personalcontainers.core.spec.yaml;

import java.time.Duration;
import java.util.Optional;
import org.personalcontainers.core.spec.FailoverSpec;

/** Parses the {@code failover} section. */
final class FailoverParser {
  static final SpecSection<FailoverSpec> KEYS = new SpecSection<>();

  private static final SpecKey<Duration> AFTER =
      KEYS.key(
              "after",
              ScalarTypes.custom("6s", SpecDurations::failover).printedAs(SpecDurations::format),
              FailoverSpec::after)
          .orDefault(FailoverSpec.DEFAULT.after(), "the shortest safe value");

  private FailoverParser() {}

  static Optional<FailoverSpec> parse(MappingReader fields) {
    return fields.read(AFTER).map(FailoverSpec::new);
  }
}
