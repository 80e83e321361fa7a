package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.personalcontainers.manager.store.MemberId;

/** Delivering what a real network cannot would make other tests report false failures. */
class ChaosNetworkTest {
  private static final MemberId ONE = TestRaftGroup.member(1);
  private static final MemberId TWO = TestRaftGroup.member(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Test
  void dropsResponseFromClosedEndpoint() {
    try (ChaosNetwork network = new ChaosNetwork(1)) {
      ChaosNetwork.Endpoint one = network.endpoint(ONE);
      ChaosNetwork.Endpoint two = network.endpoint(TWO);
      CompletableFuture<String> received = new CompletableFuture<>();
      CompletableFuture<byte[]> late = new CompletableFuture<>();
      two.serve((subject, request) -> {
        received.complete(subject);
        return late;
      });
      one.updateAddresses(Map.of(TWO, TestRaftGroup.address(TWO)));
      CompletableFuture<byte[]> response = one.request(TWO, "g1/append", new byte[0], TIMEOUT);
      assertEquals("g1/append", received.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join());
      two.close();
      late.complete(new byte[0]);
      assertThrows(CompletionException.class, response::join);
    }
  }
}
