package org.personalcontainers.manager.certificates;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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
    return !notRenewed(input, certificateRepository).isEmpty()
        ? List.of(renewalDisabled())
        : certificateRepository.orders().entrySet().stream()
            .flatMap(order -> orderFailed(order.getKey(), order.getValue().lastFailure()))
            .toList();
  }

  /** Returns the certificates that running stacks use although renewal is disabled. */
  public static SortedMap<CertificateDomain, CertificateRecord> notRenewed(
      PlanningInput input, CertificateRepository repository) {
    SortedMap<CertificateDomain, CertificateRecord> used = new TreeMap<>();
    if (input.spec().ingress().email().isEmpty()) {
      used.putAll(repository.certificates());
    }
    if (!used.isEmpty()) {
      Set<CertificateDomain> names =
          RequiredCertificates.running(input, new StackRepository(repository.documents()));
      used.keySet().removeIf(certificate -> names.stream().noneMatch(certificate::covers));
    }
    return used;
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
