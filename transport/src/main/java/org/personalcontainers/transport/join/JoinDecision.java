package org.personalcontainers.transport.join;

import java.util.Optional;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;

/** The join server's response to a poll. */
public sealed interface JoinDecision {
  /**
   * No decision yet; the node should keep polling.
   *
   * @param cluster the existing cluster that has not admitted the node, if known
   */
  record Pending(String reason, Optional<ClusterName> cluster) implements JoinDecision {
    public Pending(String reason) {
      this(reason, Optional.empty());
    }
  }

  /** The node must grant this claim or report why it cannot. */
  record Claimed(BootstrapClaim claim) implements JoinDecision {}

  /** The claim is released. */
  record Released(Nonce claim) implements JoinDecision {}

  record Admitted(JoinAdmission admission) implements JoinDecision {}

  /**
   * The request is rejected. The node keeps retrying and reports the reason.
   *
   * @param cluster the existing cluster that has not admitted the node, if known
   */
  record Rejected(String reason, Optional<ClusterName> cluster) implements JoinDecision {
    public Rejected(String reason) {
      this(reason, Optional.empty());
    }
  }

  /** This server cannot decide; the node should use the given contact. */
  record Redirect(AgentAddress contact) implements JoinDecision {}
}
