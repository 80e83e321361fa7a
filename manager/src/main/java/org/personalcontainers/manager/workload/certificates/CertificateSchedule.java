package org.personalcontainers.manager.workload.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.ContentHash;

/**
 * Renewal and retry times. The jitter is derived from the certificate name, so every manager
 * computes the same times while renewals are still spread out.
 */
public final class CertificateSchedule {
  /** The initial delay for rechecking a local problem. */
  static final Duration MIN_RECHECK_DELAY = Duration.ofMinutes(1);

  private static final Duration MAX_RECHECK_DELAY = Duration.ofHours(1);

  /** The delay when the certificate limit is reached, which rarely changes. */
  static final Duration LIMIT_RECHECK_DELAY = Duration.ofHours(1);

  /** The delay after a successful staging order, because repeating it shows nothing new. */
  static final Duration STAGING_RECHECK_DELAY = Duration.ofDays(1);

  /** Caps the server's Retry-After. Rate limit windows are at most a week. */
  static final Duration MAX_BACKOFF = Duration.ofDays(8);

  private static final Duration REJECTION_BACKOFF = Duration.ofHours(1);
  private static final Duration MAX_REJECTION_BACKOFF = Duration.ofHours(24);
  private static final Duration FAILURE_BACKOFF = Duration.ofMinutes(1);
  private static final Duration MAX_FAILURE_BACKOFF = Duration.ofHours(1);

  /** The jitter is at most this fraction of the interval. */
  private static final int JITTER_DIVISOR = 8;

  private static final int JITTER_STEPS = 1 << 16;

  private CertificateSchedule() {}

  /** Returns the renewal time: two thirds of the lifetime plus jitter. */
  public static Instant renewal(CertificateDomain name, Instant from, Instant until) {
    Duration third = Duration.between(from, until).dividedBy(3);
    Duration jitter = jitter(third.dividedBy(JITTER_DIVISOR), name.value() + from);
    return from.plus(third.multipliedBy(2)).plus(jitter);
  }

  /**
   * Returns the time after which renewal has failed for so long that other names stop relying on
   * this certificate.
   */
  public static Instant overdue(Instant from, Instant until) {
    return until.minus(Duration.between(from, until).dividedBy(6));
  }

  /**
   * The delay grows with the time waited: a quick fix is noticed soon, and a lasting problem causes
   * few writes on the managers' disks.
   */
  static Duration recheckDelay(Duration waited, Duration minDelay) {
    Duration delay = Collections.min(List.of(waited.dividedBy(10), MAX_RECHECK_DELAY));
    return Collections.max(List.of(delay, minDelay));
  }

  /**
   * Returns the next attempt after a rejection. The backoff is long, because rejections count
   * against rate limits.
   */
  static Instant retryAfterRejection(
      CertificateDomain name, int rejections, Instant now, Optional<Instant> atLeast) {
    Instant backoffEnd =
        now.plus(backoff(REJECTION_BACKOFF, MAX_REJECTION_BACKOFF, name, rejections));
    Instant latest = now.plus(MAX_BACKOFF);
    return atLeast
        .filter(backoffEnd::isBefore)
        .map(retryAfter -> retryAfter.isBefore(latest) ? retryAfter : latest)
        .orElse(backoffEnd);
  }

  /** Returns the next attempt after a failure without a definite response. */
  static Instant retryAfterFailure(CertificateDomain name, int failures, Instant now) {
    return now.plus(backoff(FAILURE_BACKOFF, MAX_FAILURE_BACKOFF, name, failures));
  }

  private static Duration backoff(
      Duration first, Duration max, CertificateDomain name, int failures) {
    int doublings = Math.min(failures, 16);
    Duration doubled = first.multipliedBy(1L << doublings);
    Duration delay = doubled.compareTo(max) < 0 ? doubled : max;
    return delay.plus(jitter(delay.dividedBy(JITTER_DIVISOR), name.value() + failures));
  }

  private static Duration jitter(Duration range, String seed) {
    String hash = ContentHash.of(seed).value();
    long part = Long.parseLong(hash.substring(0, 4), 16);
    return range.multipliedBy(part).dividedBy(JITTER_STEPS);
  }
}
