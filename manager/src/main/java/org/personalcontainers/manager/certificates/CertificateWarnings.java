package org.personalcontainers.manager.certificates;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.PlanResponse;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.manager.stack.StackRepository;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;

/** Reports failed certificate orders and certificates that are no longer renewed. */
public final class CertificateWarnings {
  private CertificateWarnings() {}

  public static List<PlanResponse.Wait> all(
      PlanningInput input, SortedMap<DocumentName, StoredDocument> documents) {
    CertificateRepository certificateRepository = new CertificateRepository(documents);
    return isRenewalDisabled(input, certificateRepository)
        ? List.of(renewalDisabled())
        : certificateRepository.orders().entrySet().stream()
            .flatMap(order -> orderFailed(order.getKey(), order.getValue().lastFailure()))
            .toList();
  }

  /** Applies only if a running stack uses one of the certificates. */
  private static boolean isRenewalDisabled(
      PlanningInput input, CertificateRepository certificateRepository) {
    Set<CertificateDomain> certified = certificateRepository.certificates().keySet();
    return input.spec().ingress().email().isEmpty()
        && !certified.isEmpty()
        && RequiredCertificates.running(
                input, new StackRepository(certificateRepository.documents()))
            .stream()
            .anyMatch(name -> certified.stream().anyMatch(certificate -> certificate.covers(name)));
  }

  private static PlanResponse.Wait renewalDisabled() {
    return new PlanResponse.Wait(
        PlanResponse.Kind.MANUAL_ACTION,
        "certificates",
        Optional.empty(),
        "certificates are no longer renewed because ingress.email is not set in cluster.yml; to set"
            + " it, run: pcctl cluster edit",
        Optional.empty());
  }

  /** The order is retried automatically, so clients watching the cluster do not wait for it. */
  private static Stream<PlanResponse.Wait> orderFailed(
      CertificateDomain name, Optional<AcmeOrderRecord.Failure> failure) {
    return failure.stream()
        .map(
            last ->
                new PlanResponse.Wait(
                    PlanResponse.Kind.RETRY,
                    "certificates",
                    Optional.empty(),
                    "cannot get a certificate for %s: %s; next attempt at %s"
                        .formatted(
                            name, last.problem(), last.retryAt().truncatedTo(ChronoUnit.MINUTES)),
                    Optional.empty()));
  }
}
