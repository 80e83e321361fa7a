package org.personalcontainers.transport.http;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Optional;

/** One token bucket per network address. Not thread-safe. */
final class AddressTokenBuckets {
  /** The least recently used address is evicted at this limit. */
  static final int MAX_ADDRESSES = 256;

  private static final int IPV6_PREFIX_BYTES = 8;

  private final RateLimitFilter.Rate rate;
  private final LinkedHashMap<InetAddress, TokenBucket> addresses = new LinkedHashMap<>();

  AddressTokenBuckets(RateLimitFilter.Rate rate) {
    this.rate = rate;
  }

  /** Returns the bucket of an address and marks it as recently used. */
  TokenBucket of(InetAddress address, long now) {
    TokenBucket bucket =
        Optional.ofNullable(addresses.remove(address)).orElseGet(() -> new TokenBucket(rate, now));
    if (addresses.size() == MAX_ADDRESSES) {
      addresses.pollFirstEntry();
    }
    addresses.put(address, bucket);
    return bucket;
  }

  /**
   * Reduces an IPv6 address to its /64 network, because a client can use any number of addresses in
   * it.
   */
  static InetAddress network(InetAddress address) {
    if (!(address instanceof Inet6Address)) {
      return address;
    }
    byte[] bytes = address.getAddress();
    Arrays.fill(bytes, IPV6_PREFIX_BYTES, bytes.length, (byte) 0);
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("unexpected address length", e);
    }
  }

  int size() {
    return addresses.size();
  }

  /** A token bucket. The caller passes in a monotonic time. Not thread-safe. */
  static final class TokenBucket {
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
}
