package org.personalcontainers.manager.control.agents;

import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.identity.ClusterCa;

/**
 * Signs fences, so that a leader can verify that a reported fence was issued by a leader. Otherwise
 * root on any node could make its agent report a forged fence and stop all reconciliation.
 */
public final class FenceSigner {
  private final Supplier<Optional<ClusterCa>> ca;
  private volatile Optional<SignedFence> last = Optional.empty();

  private record SignedFence(Fence fence, String signature) {}

  /**
   * Creates the signer.
   *
   * @param ca the cluster CA, whose key only managers have
   */
  public FenceSigner(Supplier<Optional<ClusterCa>> ca) {
    this.ca = ca;
  }

  /** Returns the signature, or empty before bootstrap. */
  Optional<String> sign(Fence fence) {
    Optional<SignedFence> signed = last.filter(cached -> cached.fence().equals(fence));
    if (signed.isEmpty()) {
      signed = ca.get().map(clusterCa -> new SignedFence(fence, clusterCa.sign(signedText(fence))));
      last = signed;
    }
    return signed.map(SignedFence::signature);
  }

  boolean verify(Fence fence, Optional<String> signature) {
    return signature.isPresent()
        && ca.get()
            .filter(clusterCa -> clusterCa.verify(signedText(fence), signature.get()))
            .isPresent();
  }

  private static String signedText(Fence fence) {
    return "fence %d %d %d".formatted(fence.epoch(), fence.term(), fence.revision());
  }
}
