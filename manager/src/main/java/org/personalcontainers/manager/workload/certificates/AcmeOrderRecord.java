package org.personalcontainers.manager.workload.certificates;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A certificate order. It is stored before the ACME server is contacted, so that the next leader
 * can continue it.
 *
 * @param since when it was requested, or when it became blocked by a local problem
 * @param failures the number of attempts without a definite response
 * @param rejections the number of rejections, which count against the server's rate limits
 * @param lastFailure the reason why the order is waiting
 * @param placement empty until the order has been placed
 */
public record AcmeOrderRecord(
    Instant since,
    int failures,
    int rejections,
    Optional<Failure> lastFailure,
    Optional<Placement> placement) {
  /**
   * The result of the last failed attempt.
   *
   * @param retryAt the earliest time for the next attempt
   */
  public record Failure(String problem, Instant retryAt) {}

  /**
   * The data of a placed order.
   *
   * @param order the order's URL at the ACME server
   * @param key the certificate's private key
   */
  public record Placement(
      URI order, PrivateKeyPem key, SortedMap<ChallengeToken, String> challengeResponses) {
    public Placement {
      challengeResponses = SortedCopies.copy(challengeResponses);
    }
  }

  static AcmeOrderRecord requested(Instant now) {
    return new AcmeOrderRecord(now, 0, 0, Optional.empty(), Optional.empty());
  }

  AcmeOrderRecord withPlacement(Placement newPlacement) {
    return new AcmeOrderRecord(
        since, failures, rejections, Optional.empty(), Optional.of(newPlacement));
  }

  /** Records a rejection by the server. The next attempt places a new order. */
  AcmeOrderRecord rejected(String problem, Instant next) {
    return new AcmeOrderRecord(
        since, failures, rejections + 1, Optional.of(new Failure(problem, next)), Optional.empty());
  }

  /** Records an attempt without a definite response. The next attempt continues the same order. */
  AcmeOrderRecord failed(String problem, Instant next) {
    return new AcmeOrderRecord(
        since, failures + 1, rejections, Optional.of(new Failure(problem, next)), placement);
  }

  /**
   * Records a local problem. The server was not contacted, so this does not count as a failure.
   *
   * @param minDelay the minimum delay before the next check; the delay grows while the problem
   *     persists
   */
  AcmeOrderRecord blocked(String problem, Instant now, Duration minDelay) {
    Instant start = isBlockedBy(problem) ? since : now;
    Instant next =
        now.plus(CertificateSchedule.recheckDelay(Duration.between(start, now), minDelay));
    return new AcmeOrderRecord(
        start, failures, rejections, Optional.of(new Failure(problem, next)), placement);
  }

  boolean isBlockedBy(String problem) {
    return lastFailure.filter(last -> last.problem().equals(problem)).isPresent();
  }

  /** Returns whether the order has ever failed or is blocked. */
  public boolean hasFailed() {
    return lastFailure.isPresent() || failures > 0 || rejections > 0;
  }

  boolean isDue(Instant now) {
    return remainingBackoff(now).isEmpty();
  }

  /**
   * Returns the time until the next attempt. A retry time beyond the maximum backoff is ignored,
   * because it was written by a clock that was ahead.
   */
  public Optional<Duration> remainingBackoff(Instant now) {
    return lastFailure
        .map(Failure::retryAt)
        .filter(now::isBefore)
        .map(next -> Duration.between(now, next))
        .filter(delay -> delay.compareTo(CertificateSchedule.MAX_BACKOFF) <= 0);
  }
}
