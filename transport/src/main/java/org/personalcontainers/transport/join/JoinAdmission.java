package org.personalcontainers.transport.join;

import java.util.Optional;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;

/**
 * Admits a node to the cluster. Delivery is idempotent.
 *
 * @param certificate the node's certificate, in PEM
 * @param ca the cluster CA certificate, in PEM
 * @param claim the bootstrap claim that preceded it; empty if the cluster already existed
 */
public record JoinAdmission(
    ClusterName cluster,
    ClusterId id,
    NodeName name,
    String certificate,
    String ca,
    Optional<Nonce> claim) {
  private static final int MAX_LENGTH = 16_384;

  public JoinAdmission {
    if (certificate.length() > MAX_LENGTH || ca.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "certificate is longer than " + MAX_LENGTH + " characters");
    }
  }
}
