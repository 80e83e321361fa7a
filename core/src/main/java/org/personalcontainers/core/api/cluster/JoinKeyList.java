package org.personalcontainers.core.api.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.JoinKeyId;

/** The join keys, without their secret parts. */
public record JoinKeyList(List<Key> keys) {
  public JoinKeyList {
    keys = List.copyOf(keys);
  }

  /**
   * One join key.
   *
   * @param expiresInSeconds the time until it expires; empty if it is valid until revoked
   * @param uses how many more nodes it can admit; empty if unlimited
   */
  public record Key(
      JoinKeyId id, State state, Optional<Long> expiresInSeconds, Optional<Integer> uses) {}

  /** Whether the key still admits nodes. */
  public enum State {
    ACTIVE,
    EXPIRED,
    EXHAUSTED,
    REVOKED
  }

  /** A request for a new key. Without a TTL, the key is valid until it is revoked. */
  public record CreateRequest(Optional<Long> ttlSeconds, Optional<Integer> uses) {
    private static final long MAX_TTL_SECONDS = 99_999L * 24 * 60 * 60;

    public CreateRequest {
      if (ttlSeconds.filter(seconds -> seconds < 0 || seconds > MAX_TTL_SECONDS).isPresent()) {
        throw new IllegalArgumentException("ttlSeconds must be between 0 and " + MAX_TTL_SECONDS);
      }
      if (uses.filter(count -> count < 0).isPresent()) {
        throw new IllegalArgumentException("uses must not be negative");
      }
    }

    public Optional<Duration> ttl() {
      return ttlSeconds.map(Duration::ofSeconds);
    }
  }

  /**
   * A new key.
   *
   * @param key the value for join.yml; it is shown only once
   */
  public record Created(Key info, String key) {}
}
