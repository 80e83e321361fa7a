package org.personalcontainers.transport.http;

import java.net.InetAddress;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.personalcontainers.transport.http.AddressTokenBuckets.TokenBucket;

/**
 * Rate-limits unauthenticated requests, per address and in total, before they are parsed. Members
 * are not limited. Thread-safe.
 */
public final class RateLimitFilter {
  /**
   * A pending node sends two requests per join attempt, a few seconds apart, and its join.yml may
   * list the same server twice. Many nodes can share one address. Enrollment needs less.
   */
  public static final Rate PER_ADDRESS = new Rate(60, 10);

  /** The rate that a small machine can verify in addition to its normal work. */
  static final Rate GLOBAL = new Rate(240, 40);

  /** Rejections are delayed. Together with the connection limit, this bounds their rate too. */
  private static final Duration REJECTION_DELAY = Duration.ofSeconds(1);

  private final LongSupplier nanos;
  private final Sleeper sleeper;
  private final TokenBucket global;
  private final AddressTokenBuckets addresses = new AddressTokenBuckets(PER_ADDRESS);

  /**
   * A rate limit.
   *
   * @param burst the number of requests allowed after an idle period
   */
  public record Rate(int burst, int perSecond) {}

  /** Blocks for the given time. */
  public interface Sleeper {
    void sleep(Duration time) throws InterruptedException;
  }

  public RateLimitFilter(LongSupplier nanos, Sleeper sleeper) {
    this.nanos = nanos;
    this.sleeper = sleeper;
    this.global = new TokenBucket(GLOBAL, nanos.getAsLong());
  }

  /** Applies the rate limit to all peers except nodes and local users. */
  public RequestHandler wrap(RequestHandler handler) {
    return wrap(handler, request -> request.peer().isNodeOrLocalUser());
  }

  /** Applies the rate limit to the requests that are not exempt. */
  public RequestHandler wrap(RequestHandler handler, Predicate<ServerRequest> exempt) {
    return new RequestHandler() {
      @Override
      public ServerResponse handle(ServerRequest request) throws InterruptedException {
        Duration wait = exempt.test(request) ? Duration.ZERO : tryAcquire(request);
        return wait.isZero() ? handler.handle(request) : reject(wait);
      }

      @Override
      public boolean trusts(ServerRequest withoutBody) {
        return exempt.test(withoutBody);
      }
    };
  }

  private ServerResponse reject(Duration wait) throws InterruptedException {
    sleeper.sleep(REJECTION_DELAY);
    return ServerResponse.tooManyRequests(
        wait, "too many unauthenticated requests; try again later");
  }

  private Duration tryAcquire(ServerRequest request) {
    return request.origin().map(this::tryAcquire).orElse(Duration.ZERO);
  }

  /** Takes a token and returns zero, or returns the time until one is available. */
  private synchronized Duration tryAcquire(InetAddress address) {
    long now = nanos.getAsLong();
    TokenBucket addressBucket = addresses.of(AddressTokenBuckets.network(address), now);
    Duration wait = longer(addressBucket.timeUntilToken(now), global.timeUntilToken(now));
    if (wait.isZero()) {
      addressBucket.take();
      global.take();
    }
    return wait;
  }

  static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  synchronized int trackedAddresses() {
    return addresses.size();
  }
}
