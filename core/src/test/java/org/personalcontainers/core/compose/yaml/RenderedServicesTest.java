package org.personalcontainers.core.compose.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenderedServicesTest {
  @ParameterizedTest
  @CsvSource({"10m, 1, 600", "1h1m30s, 1, 3690", "1.5m, 3, 270", "500ms, 1, 20", "10m, 0, 20"})
  void findsLongestStartPeriodOfAllReplicas(String period, int replicas, long seconds) {
    String compose =
        """
        services:
          cache: {image: cache}
          db:
            image: db
            healthcheck: {start_period: %s}
            deploy: {replicas: %d}
          web:
            image: web
            healthcheck: {start_period: 20s}
        """
            .formatted(period, replicas);
    assertEquals(
        Optional.of(Duration.ofSeconds(seconds)),
        RenderedServices.parse(compose).orElseThrow().longestStartPeriod());
  }
}
