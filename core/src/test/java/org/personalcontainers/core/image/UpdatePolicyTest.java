package org.personalcontainers.core.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpdatePolicyTest {
  private static final String TAGS =
      "latest 1 1.2 1.10 1.2.3 1.2.10 1.2.9 1.10.0 1.11.0-rc1 2.0.0 v1.2.4 1.2.5-alpine"
          + " 1.3.0-alpine 1.2.99999999999";

  @ParameterizedTest
  @CsvSource({
    "digest, 1.2.3, 1.2.3",
    "patch, 1.2.3, 1.2.10",
    "minor, 1.2.3, 1.10.0",
    "notify, 1.2.3, 1.10.0",
    "patch, v1.2.3, v1.2.4",
    "patch, 1.2.3-alpine, 1.2.5-alpine",
    "minor, 1.2.3-alpine, 1.3.0-alpine",
    "patch, 1.2, 1.2",
    "minor, 1.2, 1.10",
    "minor, 1, 1",
    "minor, latest, latest",
    "minor, 1.12.0, 1.12.0"
  })
  void choosesNewestTagOfTheSameForm(String policy, String current, String expected) {
    assertEquals(
        expected, Stream.of(TAGS.split(" ")).reduce(current, UpdatePolicy.parse(policy)::newer));
  }
}
