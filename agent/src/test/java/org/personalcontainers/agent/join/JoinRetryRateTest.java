package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.http.RateLimitFilter;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** Checks with a simulated clock that rate limiting does not block legitimate nodes. */
class JoinRetryRateTest {
  /** The hello request and the proof. */
  private static final int REQUESTS_PER_ATTEMPT = 2;

  private long now;
  private final RequestHandler server =
      new RateLimitFilter(() -> now, _ -> {}).wrap(_ -> ServerResponse.text(200, "accepted"));

  private ServerResponse send() throws InterruptedException {
    InetAddress origin = InetAddress.ofLiteral("192.168.1.14");
    return server.handle(
        new ServerRequest(
            "POST",
            AgentEndpoints.JOIN_POLL.path(),
            new TreeMap<>(),
            new byte[0],
            new RemotePeer.Anonymous(),
            Optional.of(origin)));
  }

  /** The node is rejected for a whole day, and its join.yml lists the same server three times. */
  @Test
  void neverLimitsNodeThatWaitsForAdmission() throws InterruptedException {
    PriorityQueue<Attempt> attempts = attempts(3);
    while (now < Duration.ofDays(1).toNanos()) {
      Attempt next = attempts.remove();
      now = next.at();
      assertEquals(200, send().status());
      assertEquals(200, send().status());
      attempts.add(next.after(next.backoff().afterRejection()));
    }
  }

  /** All nodes boot at the same time after a power cut and share one source address. */
  @Test
  void acceptsManyNodesBehindOneAddressWithinAMinute() throws InterruptedException {
    PriorityQueue<Attempt> attempts = attempts(100);
    while (!attempts.isEmpty()) {
      Attempt next = attempts.remove();
      now = next.at();
      Optional<Duration> wait = send().retryAfter();
      Attempt updated = wait.isEmpty() ? next.withAccepted() : next;
      Duration delay = wait.map(next.backoff()::afterRateLimit).orElse(Duration.ZERO);
      if (updated.accepted() < REQUESTS_PER_ATTEMPT) {
        attempts.add(updated.after(delay));
      }
    }
    assertTrue(now < Duration.ofSeconds(60).toNanos(), Duration.ofNanos(now).toString());
  }

  private record Attempt(long at, JoinBackoff backoff, int accepted) {
    Attempt after(Duration delay) {
      return new Attempt(at + delay.toNanos(), backoff, accepted);
    }

    Attempt withAccepted() {
      return new Attempt(at, backoff, accepted + 1);
    }
  }

  private static PriorityQueue<Attempt> attempts(int count) {
    PriorityQueue<Attempt> attempts = new PriorityQueue<>((a, b) -> Long.compare(a.at(), b.at()));
    for (int i = 0; i < count; i++) {
      attempts.add(new Attempt(0, new JoinBackoff(new Random(i)), 0));
    }
    return attempts;
  }

  @Test
  void retriesAfterRateLimit(@TempDir Path directory) throws IOException {
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 61, 0)) {
      FakeJoinNetwork.Node server = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      FakeJoinNetwork.Node node = network.addNode("pi2", FakeJoinNetwork.KEY, "pi1");
      server.rateLimitFor(3);
      node.startJoining();
      JoinProtocolTest.eventually("accepted", () -> server.pendingNames().equals(List.of("pi2")));
      assertEquals(
          "join request to pi1: too many join requests; retrying later", node.messages.getFirst());
    }
  }
}
