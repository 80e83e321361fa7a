package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.Nonce;

class JoinStatusProviderTest {
  @TempDir private Path directory;

  private final AtomicInteger collections = new AtomicInteger();
  private final CompletableFuture<Optional<String>> hanging = new CompletableFuture<>();

  /** Makes the server claim this node and reject it as soon as it has responded. */
  private record ClaimThenReject(FakeJoinNetwork.Node server) implements JoinAttempt.Listener {
    @Override
    public void onServerVerified() {
      Nonce nonce = Nonce.generate(new Random(1));
      server.alwaysDecide(
          new JoinDecision.Claimed(
              new BootstrapClaim(
                  FakeJoinNetwork.HOME,
                  server.name,
                  server.key.fingerprint(),
                  nonce,
                  BootstrapClaim.DEFAULT_TTL)));
    }

    @Override
    public void onDecision(JoinDecision decision) {
      server.alwaysDecide(new JoinDecision.Rejected("rejected"));
    }

    @Override
    public void awaitRetry(Duration retryAfter) {}
  }

  /** The new cluster's leader requests the status a second later. */
  @Test
  void claimedNodePrefetchesStatusWithoutBlocking() throws Exception {
    JoinStatusProvider status =
        new JoinStatusProvider(
            () -> collections.incrementAndGet() == 1 ? Optional.of("{}") : hanging.join());
    try (FakeJoinNetwork network = new FakeJoinNetwork(directory, 71, 0)) {
      FakeJoinNetwork.Node pi1 = network.addNode("pi1", FakeJoinNetwork.KEY, "pi1");
      FakeJoinNetwork.Node pi2 = network.addNode("pi2", FakeJoinNetwork.KEY, "pi1");
      JoiningNode self = new JoiningNode(pi2.name, new IpAddress("192.168.1.12"), "m2");
      JoinAttempt attempt = pi2.newAttempt(status, new Random(2));
      try (JoinConnection connection = pi2.connect(FakeJoinNetwork.contact("pi1"))) {
        JoinAttempt.Result result = attempt.run(connection, self, new ClaimThenReject(pi1));
        assertEquals(new JoinAttempt.Result.Rejected("rejected"), result);
      }
      assertInstanceOf(MembershipState.Claimed.class, pi2.membership.state());
      JoinProtocolTest.eventually("the status is collected", () -> collections.get() == 2);
    }
  }

  @Test
  void runsAtMostOnePrefetch() {
    JoinStatusProvider status =
        new JoinStatusProvider(() -> {
          collections.incrementAndGet();
          return hanging.join();
        });
    status.prefetch();
    JoinProtocolTest.eventually("the status is collected", () -> collections.get() == 1);
    for (int i = 0; i < 100; i++) {
      status.prefetch();
    }
    hanging.complete(Optional.empty());
    assertEquals(Optional.empty(), status.collect());
    assertEquals(2, collections.get());
  }
}
