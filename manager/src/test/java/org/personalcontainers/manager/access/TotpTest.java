package org.personalcontainers.manager.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TotpTest {
  /** The key of the examples in RFC 6238. */
  private static final Totp KEY = new Totp("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", 0);

  private static final Instant TIME = Instant.ofEpochSecond(1_111_111_109);

  @Test
  void delayDoublesFromThirdWrongCodeUpToOneHour() {
    Totp key = KEY;
    List<Long> delays = new ArrayList<>();
    for (int i = 0; i < 11; i++) {
      key = key.withFailure(TIME);
      delays.add(key.delay(TIME).toSeconds());
    }

    assertEquals(List.of(0L, 0L, 30L, 60L, 120L, 240L, 480L, 960L, 1920L, 3600L, 3600L), delays);
    assertEquals(Duration.ZERO, key.accept("081804", TIME).orElseThrow().delay(TIME));
  }

  @Test
  void acceptsCodeOnceAndOnlyNearItsTime() {
    Totp used = KEY.accept("081 804", TIME.plusSeconds(30)).orElseThrow();
    assertEquals(Optional.empty(), used.accept("081804", TIME));
    assertTrue(used.accept("050471", TIME).isPresent());
    assertEquals(Optional.empty(), KEY.accept("081804", TIME.plusSeconds(60)));
    assertEquals(Optional.empty(), KEY.accept("", TIME));
  }
}
