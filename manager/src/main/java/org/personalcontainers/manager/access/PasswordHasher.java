package org.personalcontainers.manager.access;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;

/**
 * Hashes and verifies passwords with PBKDF2. A hash takes over a second on a Raspberry Pi, so only
 * one is computed at a time, and attempts are rate-limited. Thread-safe.
 */
public final class PasswordHasher {
  static final int MAX_ATTEMPTS = 10;
  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final int MAX_COUNTERS = 1024;
  private static final int MAX_WAITING = 4;
  private static final int MIN_LENGTH = 12;
  private static final int MAX_LENGTH = 256;

  /** OWASP's recommendation for PBKDF2-HMAC-SHA512. */
  private static final int ITERATIONS = 210_000;

  /** Verified in place of a missing hash, so that the time does not reveal which users exist. */
  private static final Hash NO_PASSWORD = new Hash(ITERATIONS, "00", "");

  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();

  /** A platform thread, because a long computation would block other virtual threads. */
  private final ThreadPoolExecutor executor =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING),
          Thread.ofPlatform().name("password-hasher").daemon().factory());

  /** For users with a password. They are few, and a flood must not reset their counters. */
  private final SequencedMap<String, Integer> userAttempts = new LinkedHashMap<>();

  /** For addresses and unknown users. */
  private final SequencedMap<String, Integer> otherAttempts = new LinkedHashMap<>();

  private long window;

  /** A stored password. The salt and the hash are hexadecimal. */
  public record Hash(int iterations, String salt, String hash) {}

  public PasswordHasher(InstantSource clock) {
    this.clock = clock;
  }

  static void validate(String password) {
    if (password.length() < MIN_LENGTH || password.length() > MAX_LENGTH) {
      throw new UserRequestException(
          ErrorCode.BAD_REQUEST,
          "the password is too " + (password.length() < MIN_LENGTH ? "short" : "long"),
          "use %d to %d characters".formatted(MIN_LENGTH, MAX_LENGTH));
    }
  }

  Hash hash(String password) throws InterruptedException {
    byte[] bytes = new byte[16];
    random.nextBytes(bytes);
    String salt = HexFormat.of().formatHex(bytes);
    return new Hash(ITERATIONS, salt, derive(password, salt, ITERATIONS));
  }

  /** Returns whether the password matches. Throws 429 after too many attempts. */
  boolean verify(UserName user, String origin, String password, Optional<Hash> stored)
      throws InterruptedException {
    countAttempt(user, origin, stored.isPresent());
    Hash expected = stored.orElse(NO_PASSWORD);
    return MessageDigest.isEqual(
        HexFormat.of().parseHex(derive(password, expected.salt(), expected.iterations())),
        HexFormat.of().parseHex(expected.hash()));
  }

  /** Counts an IPv6 client by its /64, which is the first four groups of its address. */
  synchronized void countAttempt(UserName user, String origin, boolean hasPassword) {
    long current = clock.millis() / WINDOW.toMillis();
    if (current != window) {
      window = current;
      userAttempts.clear();
      otherAttempts.clear();
    }
    count(otherAttempts, "address " + origin.replaceFirst("^((?:\\w+:){4}).*", "$1"));
    count(hasPassword ? userAttempts : otherAttempts, "user " + user);
  }

  private static void count(SequencedMap<String, Integer> attempts, String source) {
    if (attempts.merge(source, 1, Integer::sum) > MAX_ATTEMPTS) {
      throw tooManyAttempts();
    }
    if (attempts.size() > MAX_COUNTERS) {
      attempts.pollFirstEntry();
    }
  }

  private String derive(String password, String salt, int iterations) throws InterruptedException {
    PBEKeySpec spec =
        new PBEKeySpec(password.toCharArray(), HexFormat.of().parseHex(salt), iterations, 256);
    try {
      return HexFormat.of()
          .formatHex(
              executor
                  .submit(() ->
                      SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(spec))
                  .get()
                  .getEncoded());
    } catch (RejectedExecutionException e) {
      throw tooManyAttempts();
    } catch (ExecutionException e) {
      throw new IllegalStateException("PBKDF2 is not available", e);
    }
  }

  private static UserRequestException tooManyAttempts() {
    return new UserRequestException(
        ErrorCode.RATE_LIMITED, "too many password attempts", "try again in a minute");
  }
}
