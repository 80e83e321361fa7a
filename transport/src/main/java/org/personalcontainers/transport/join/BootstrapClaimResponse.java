package org.personalcontainers.transport.join;

import java.time.Duration;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;

/** A node's response to a bootstrap claim. */
public sealed interface BootstrapClaimResponse {
  /** The claim is persisted. The node grants no other claim until it expires. */
  record Granted(Nonce claim) implements BootstrapClaimResponse {}

  /** Another proposer holds a claim on the node. */
  record AlreadyClaimed(ClusterName cluster, NodeName by, Duration expiresIn)
      implements BootstrapClaimResponse {}

  /** The node is already a member of a cluster. */
  record AlreadyMember(ClusterName cluster, ClusterId id) implements BootstrapClaimResponse {}

  /** The node could not persist the claim. */
  record Failed(String reason) implements BootstrapClaimResponse {}
}
