package org.personalcontainers.transport.http;

import java.time.Duration;

/** A token bucket. The caller passes in a monotonic time. Not thread-safe. */
final class TokenBucket {
  private final RateLimitFilter.Rate rate;
  private double tokens;
  private long lastRefill;

  TokenBucket(RateLimitFilter.Rate rate, long now) {
    this.rate = rate;
    this.tokens = rate.burst();
    this.lastRefill = now;
  }

  /** Returns the time until a token is available, or zero if one is available now. */
  Duration timeUntilToken(long now) {
    tokens = Math.min(rate.burst(), tokens + (now - lastRefill) / 1e9 * rate.perSecond());
    lastRefill = now;
    return tokens >= 1
        ? Duration.ZERO
        : Duration.ofNanos((long) Math.ceil((1 - tokens) / rate.perSecond() * 1e9));
  }

  /** Takes a token, which must be available. */
  void refund() {
    tokens++;
  }

  void take() {
    tokens--;
  }
}
