package org.personalcontainers.manager.control.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.identity.ClusterCa;

class FenceSignerTest {
  private static final Fence FENCE = new Fence(2, 7, 3);

  static FenceSigner signer() {
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    return new FenceSigner(() -> Optional.of(ca));
  }

  @Test
  void verifiesSignatureOnlyForSameFenceAndCluster() {
    ClusterCa ca = ClusterCa.create(new ClusterId("test"));
    Optional<String> signature = new FenceSigner(() -> Optional.of(ca)).sign(FENCE);
    FenceSigner nextLeader = new FenceSigner(() -> Optional.of(ca));
    assertTrue(nextLeader.verify(FENCE, signature));
    assertFalse(nextLeader.verify(new Fence(2, 7, 4), signature));
    assertFalse(nextLeader.verify(FENCE, Optional.empty()));
    assertFalse(nextLeader.verify(FENCE, Optional.of("not a signature")));
    assertFalse(signer().verify(FENCE, signature), "signed by another cluster");
  }

  @Test
  void signsNothingBeforeBootstrap() {
    FenceSigner withoutCa = new FenceSigner(Optional::empty);
    assertEquals(Optional.empty(), withoutCa.sign(FENCE));
    assertFalse(withoutCa.verify(FENCE, Optional.of("")));
  }
}
