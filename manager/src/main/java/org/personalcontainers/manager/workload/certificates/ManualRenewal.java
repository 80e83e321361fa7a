package org.personalcontainers.manager.workload.certificates;

import java.time.Instant;
import java.util.List;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.store.DocumentWrite;

/** A renewal requested by the operator, which also skips any backoff. */
public final class ManualRenewal {
  private ManualRenewal() {}

  /** Replaces any existing order with a new one. */
  public static Proposal of(
      CertificateDomain name,
      ClusterState state,
      CertificateRepository certificateRepository,
      Instant now) {
    List<DocumentWrite> writes =
        List.of(certificateRepository.write(name, AcmeOrderRecord.requested(now)));
    return new Proposal.Accepted(certificateRepository.after(writes).withBundleHash(state), writes);
  }
}
