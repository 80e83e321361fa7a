package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;

/** Tests the rate limits with a fake clock. */
class RateLimitFilterTest {
  private static final RemotePeer MEMBER =
      new RemotePeer.Certified(CertificateRole.MANAGER, "pi1", new KeyFingerprint("0".repeat(64)));

  private final List<Duration> pauses = new ArrayList<>();
  private long now;
  private int handled;
  private final RateLimitFilter filter = new RateLimitFilter(() -> now, pauses::add);
  private final RequestHandler handler =
      filter.wrap(request -> {
        handled++;
        return ServerResponse.text(200, "handled");
      });

  private ServerResponse send(String address, RemotePeer peer) throws InterruptedException {
    InetAddress origin = InetAddress.ofLiteral(address);
    return handler.handle(
        new ServerRequest(
            "POST", "/v1/join", new TreeMap<>(), new byte[0], peer, Optional.of(origin)));
  }

  private ServerResponse send(String address) throws InterruptedException {
    return send(address, new RemotePeer.Anonymous());
  }

  private void exhaustLimit(String address) throws InterruptedException {
    for (int i = 0; i < RateLimitFilter.PER_ADDRESS.burst(); i++) {
      assertEquals(200, send(address).status(), address + ", request " + i);
    }
    assertEquals(429, send(address).status());
  }

  private void advance(Duration time) {
    now += time.toNanos();
  }

  @Test
  void returnsRetryAfterWhenLimitIsExceeded() throws InterruptedException {
    exhaustLimit("192.168.1.99");
    ServerResponse rejected = send("192.168.1.99");
    Duration wait = rejected.retryAfter().orElseThrow();
    assertTrue(rejected.body().length < 150, new String(rejected.body(), StandardCharsets.UTF_8));
    assertEquals(Duration.ofSeconds(1), wait, "100 ms are rounded up");
    advance(Duration.ofMillis(100).minusNanos(1));
    assertEquals(429, send("192.168.1.99").status());
    advance(Duration.ofNanos(1));
    assertEquals(200, send("192.168.1.99").status());
    assertEquals(429, send("192.168.1.99").status());
    assertEquals(RateLimitFilter.PER_ADDRESS.burst() + 1, handled);
  }

  /** Otherwise a client could trigger rejections as fast as it can send. */
  @Test
  void delaysRejection() throws InterruptedException {
    exhaustLimit("192.168.1.99");
    assertEquals(List.of(Duration.ofSeconds(1)), pauses);
  }

  @Test
  void servesOtherAddresses() throws InterruptedException {
    exhaustLimit("192.168.1.99");
    assertEquals(200, send("192.168.1.14").status());
  }

  @Test
  void countsIpv6NetworkAsOneAddress() throws InterruptedException {
    for (int i = 0; i < RateLimitFilter.PER_ADDRESS.burst(); i++) {
      assertEquals(200, send("2001:db8:0:1::" + Integer.toHexString(i)).status());
    }
    assertEquals(429, send("2001:db8:0:1:ffff::1").status());
    assertEquals(200, send("2001:db8:0:2::1").status());
  }

  @Test
  void appliesGlobalLimit() throws InterruptedException {
    for (int i = 0; i < 1000; i++) {
      send("10.0." + i / 250 + "." + i % 250);
    }
    assertEquals(RateLimitFilter.GLOBAL.burst(), handled);
    assertEquals(AddressTokenBuckets.MAX_ADDRESSES, filter.trackedAddresses());
    advance(Duration.ofSeconds(1));
    for (int i = 0; i < 1000; i++) {
      send("10.0." + i / 250 + "." + i % 250);
    }
    assertEquals(RateLimitFilter.GLOBAL.burst() + RateLimitFilter.GLOBAL.perSecond(), handled);
  }

  /** The least recently used address is evicted, not the active one. */
  @Test
  void doesNotEvictActiveAddress() throws InterruptedException {
    exhaustLimit("192.168.1.99");
    for (int i = 0; i < 2 * AddressTokenBuckets.MAX_ADDRESSES; i++) {
      send("10.0." + i / 250 + "." + i % 250);
      assertEquals(429, send("192.168.1.99").status());
    }
  }

  @Test
  void doesNotLimitMembers() throws InterruptedException {
    for (int i = 0; i < 10_000; i++) {
      assertEquals(200, send("192.168.1.11", MEMBER).status());
    }
    assertEquals(200, send("192.168.1.11").status());
  }

  @Test
  void countsConcurrentRequestsCorrectly() throws InterruptedException, ExecutionException {
    RateLimitFilter shared = new RateLimitFilter(() -> 0, time -> {});
    RequestHandler busy = shared.wrap(request -> ServerResponse.noContent());
    List<Future<ServerResponse>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 4 * RateLimitFilter.PER_ADDRESS.burst(); i++) {
        responses.add(threads.submit(() -> busy.handle(request())));
      }
    }
    int accepted = 0;
    for (Future<ServerResponse> response : responses) {
      accepted += response.get().status() == 204 ? 1 : 0;
    }
    assertEquals(RateLimitFilter.PER_ADDRESS.burst(), accepted);
  }

  private static ServerRequest request() {
    InetAddress origin = InetAddress.ofLiteral("192.168.1.99");
    return new ServerRequest(
        "GET", "/", new TreeMap<>(), new byte[0], new RemotePeer.Anonymous(), Optional.of(origin));
  }
}
