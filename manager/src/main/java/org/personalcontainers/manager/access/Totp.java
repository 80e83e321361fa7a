package org.personalcontainers.manager.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.value.StoredDefault;

/**
 * A user's key for time-based one-time passwords (RFC 6238), with the parameters that all apps
 * support.
 *
 * @param secret 160 bits in base32
 * @param usedStep the time step of the last accepted code; a code is valid only once
 * @param failures the number of wrong codes since the last right one
 */
public record Totp(
    String secret, long usedStep, @StoredDefault("0") int failures, Optional<Instant> failedAt) {
  private static final int FREE_ATTEMPTS = 3;
  private static final Duration FIRST_DELAY = Duration.ofSeconds(30);

  /** Guessing then succeeds once in 38 years. */
  private static final Duration MAX_DELAY = Duration.ofHours(1);

  private static final int STEP_SECONDS = 30;

  public Totp(String secret, long usedStep) {
    this(secret, usedStep, 0, Optional.empty());
  }

  /** Returns how long no code is checked. The time doubles with each wrong one. */
  Duration delay(Instant now) {
    if (failures < FREE_ATTEMPTS) {
      return Duration.ZERO;
    }
    Duration delay =
        Collections.min(
            List.of(
                MAX_DELAY, FIRST_DELAY.multipliedBy(1L << Math.min(failures - FREE_ATTEMPTS, 16))));
    return delay.minus(Duration.between(failedAt.orElseThrow(), now).abs());
  }

  Totp withFailure(Instant now) {
    return new Totp(secret, usedStep, failures + 1, Optional.of(now));
  }

  /**
   * Returns the key after the code is used, or empty if the code is wrong. Clocks can differ by one
   * step.
   */
  Optional<Totp> accept(String code, Instant now) {
    long current = now.getEpochSecond() / STEP_SECONDS;
    byte[] given = code.replace(" ", "").getBytes(UTF_8);
    return LongStream.rangeClosed(current - 1, current + 1)
        .filter(step -> step > usedStep && MessageDigest.isEqual(given, code(step).getBytes(UTF_8)))
        .mapToObj(step -> new Totp(secret, step))
        .findFirst();
  }

  public String code(long step) {
    BigInteger key = BigInteger.ONE; // Keeps leading zero bytes.
    for (int i = 0; i < secret.length(); i++) {
      key =
          key.shiftLeft(5)
              .add(BigInteger.valueOf(UserList.TotpSetup.ALPHABET.indexOf(secret.charAt(i))));
    }
    try {
      Mac mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(key.toByteArray(), 1, 20, "HmacSHA1"));
      byte[] hash = mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
      return String.format(
          Locale.ROOT,
          "%06d",
          (ByteBuffer.wrap(hash).getInt(hash[19] & 15) & Integer.MAX_VALUE) % 1_000_000);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA1 is not available", e);
    }
  }

  @Override
  public String toString() {
    return "Totp[***]";
  }
}
