package org.personalcontainers.manager.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;

class PasswordHasherTest {
  private static final UserName ANNA = new UserName("anna");

  /** One iteration keeps the test fast. */
  private static final Optional<PasswordHasher.Hash> STORED =
      Optional.of(new PasswordHasher.Hash(1, "00", "00"));

  private final PasswordHasher hasher = new PasswordHasher(InstantSource.fixed(Instant.EPOCH));

  private void flood() {
    for (int i = 0; i < 2000; i++) {
      hasher.countAttempt(new UserName("guess" + i), "10.0." + i / 256 + "." + i % 256, false);
    }
  }

  private void assertRateLimited(UserName user, String origin) {
    UserRequestException refusal =
        assertThrows(UserRequestException.class, () -> hasher.verify(user, origin, "x", STORED));
    assertEquals(ErrorCode.RATE_LIMITED, refusal.error().code());
  }

  @Test
  void checksPasswordAfterAttemptsFromManyAddresses() throws InterruptedException {
    flood();

    assertFalse(hasher.verify(ANNA, "192.0.2.1", "x", STORED));
  }

  @Test
  void floodDoesNotResetLimitOfUser() throws InterruptedException {
    for (int i = 0; i < PasswordHasher.MAX_ATTEMPTS; i++) {
      hasher.verify(ANNA, "192.0.2." + i, "x", STORED);
    }

    flood();

    assertRateLimited(ANNA, "192.0.2.99");
  }

  @Test
  void countsIpv6AddressesByPrefix() throws InterruptedException {
    for (int i = 0; i < PasswordHasher.MAX_ATTEMPTS; i++) {
      hasher.verify(new UserName("user" + i), "2001:db8:0:1:0:0:0:" + i, "x", STORED);
    }

    assertRateLimited(ANNA, "2001:db8:0:1:ff:0:0:1");
    assertFalse(hasher.verify(ANNA, "2001:db8:0:2:0:0:0:1", "x", STORED));
  }
}
