package org.personalcontainers.agent.join;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;

/**
 * Claims nodes for a manager that bootstraps a cluster: one at a time in name order, and all or
 * none. If two proposers run concurrently, the one that gets the first common node wins, and the
 * other releases its claims.
 */
public record BootstrapNodeReserver(
    KeyFingerprint ownFingerprint,
    MembershipStore membership,
    PendingNodes pendingNodes,
    Duration timeout) {

  /**
   * Claims all nodes, then enables the local manager at boot, because it will hold the only copy of
   * the new cluster's state.
   *
   * @param enableManager enables the manager service and returns an error message on failure
   */
  synchronized BootstrapReservationResult claim(
      BootstrapReservationRequest request, Supplier<Optional<String>> enableManager)
      throws InterruptedException {
    Map<NodeName, KeyFingerprint> granted = new LinkedHashMap<>();
    for (Map.Entry<NodeName, KeyFingerprint> node : request.nodes().entrySet()) {
      Optional<BootstrapClaimResponse> response = claimNode(node.getValue(), request.claim());
      granted.put(node.getKey(), node.getValue());
      if (response.isEmpty() || !(response.get() instanceof BootstrapClaimResponse.Granted)) {
        release(granted, request.claim());
        return response
            .<BootstrapReservationResult>map(
                denial -> new BootstrapReservationResult.Denied(node.getKey(), denial))
            .orElseGet(() -> new BootstrapReservationResult.Unreachable(node.getKey()));
      }
    }
    Optional<String> error = enableManager.get();
    if (error.isPresent()) {
      release(granted, request.claim());
      return new BootstrapReservationResult.Denied(
          request.claim().by(), new BootstrapClaimResponse.Failed(error.get()));
    }
    return new BootstrapReservationResult.AllGranted();
  }

  private Optional<BootstrapClaimResponse> claimNode(KeyFingerprint node, BootstrapClaim claim)
      throws InterruptedException {
    return node.equals(ownFingerprint)
        ? Optional.of(membership.claim(claim))
        : pendingNodes.claim(node, claim, timeout);
  }

  private void release(Map<NodeName, KeyFingerprint> nodes, BootstrapClaim claim) {
    nodes.values().forEach(node -> release(node, claim));
  }

  private void release(KeyFingerprint node, BootstrapClaim claim) {
    if (node.equals(ownFingerprint)) {
      membership.release(claim.nonce());
    } else {
      pendingNodes.release(node, claim.nonce());
    }
  }
}
