package org.personalcontainers.transport.http;

import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.personalcontainers.transport.http.AddressTokenBuckets.TokenBucket;

/**
 * Limits the rate of TLS handshakes per address, because each costs the client a few bytes and the
 * server a signature. The client is not identified yet, so excess handshakes are delayed and not
 * rejected. IPv6 networks have a limit too. It is higher, because the nodes of a home share one
 * network with a possible attacker. Thread-safe.
 */
final class HandshakeRateLimiter {
  static final RateLimitFilter.Rate PER_NETWORK = new RateLimitFilter.Rate(240, 40);

  private final LongSupplier nanos;
  private final RateLimitFilter.Sleeper sleeper;
  private final AddressTokenBuckets addresses =
      new AddressTokenBuckets(RateLimitFilter.PER_ADDRESS);
  private final AddressTokenBuckets networks = new AddressTokenBuckets(PER_NETWORK);

  HandshakeRateLimiter(LongSupplier nanos, RateLimitFilter.Sleeper sleeper) {
    this.nanos = nanos;
    this.sleeper = sleeper;
  }

  /** Blocks until the address can start another handshake. */
  void await(InetAddress address) throws InterruptedIOException {
    try {
      for (Duration wait = tryAcquire(address); !wait.isZero(); wait = tryAcquire(address)) {
        sleeper.sleep(wait);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the handshake rate limit");
    }
  }

  /** Returns the token of a handshake that must not count against the address. */
  synchronized void refund(InetAddress address) {
    long now = nanos.getAsLong();
    addresses.of(address, now).refund();
    networks.of(AddressTokenBuckets.network(address), now).refund();
  }

  /** Takes a token and returns zero, or returns the time until one is available. */
  private synchronized Duration tryAcquire(InetAddress address) {
    long now = nanos.getAsLong();
    TokenBucket addressBucket = addresses.of(address, now);
    TokenBucket networkBucket = networks.of(AddressTokenBuckets.network(address), now);
    Duration wait =
        RateLimitFilter.longer(
            addressBucket.timeUntilToken(now), networkBucket.timeUntilToken(now));
    if (wait.isZero()) {
      addressBucket.take();
      networkBucket.take();
    }
    return wait;
  }
}
