package org.personalcontainers.agent.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.Nonce;

/** Tests claims on pi1, whose manager is about to bootstrap a cluster. */
class BootstrapNodeReserverTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final KeyFingerprint OWN = new KeyFingerprint("aa".repeat(32));
  private static final KeyFingerprint OTHER = new KeyFingerprint("bb".repeat(32));
  private static final BootstrapClaim CLAIM =
      new BootstrapClaim(
          FakeJoinNetwork.HOME, PI1, OWN, new Nonce("01".repeat(32)), BootstrapClaim.DEFAULT_TTL);

  @TempDir private Path directory;
  private MembershipStore membership;
  private BootstrapNodeReserver proposer;

  @BeforeEach
  void setUp() throws IOException {
    membership =
        MembershipStore.load(directory.resolve("membership.json"), System::nanoTime, _ -> {});
    proposer =
        new BootstrapNodeReserver(
            OWN, membership, new PendingNodes(System::nanoTime), Duration.ZERO);
  }

  @Test
  void enablesManagerOnlyWhenAllClaimsAreGranted() throws InterruptedException {
    List<String> enabled = new ArrayList<>();
    BootstrapReservationRequest both =
        new BootstrapReservationRequest(CLAIM, new TreeMap<>(Map.of(PI1, OWN, PI2, OTHER)));
    assertEquals(
        new BootstrapReservationResult.Unreachable(PI2),
        proposer.claim(both, () -> enable(enabled)));
    assertEquals(List.of(), enabled);
    BootstrapReservationRequest one =
        new BootstrapReservationRequest(CLAIM, new TreeMap<>(Map.of(PI1, OWN)));
    assertEquals(
        new BootstrapReservationResult.AllGranted(), proposer.claim(one, () -> enable(enabled)));
    assertEquals(List.of("manager"), enabled);
  }

  private static Optional<String> enable(List<String> enabled) {
    enabled.add("manager");
    return Optional.empty();
  }

  /** If the manager does not start at boot, the next power cut would lose the cluster. */
  @Test
  void releasesClaimsWhenManagerCannotBeEnabled() throws InterruptedException {
    BootstrapReservationRequest request =
        new BootstrapReservationRequest(CLAIM, new TreeMap<>(Map.of(PI1, OWN)));
    BootstrapClaimResponse full = new BootstrapClaimResponse.Failed("the disk is full");
    assertEquals(
        new BootstrapReservationResult.Denied(PI1, full),
        proposer.claim(request, () -> Optional.of("the disk is full")));
    assertInstanceOf(MembershipState.Free.class, membership.state());
  }
}
