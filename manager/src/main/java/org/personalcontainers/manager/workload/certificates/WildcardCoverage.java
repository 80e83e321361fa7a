package org.personalcontainers.manager.workload.certificates;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.spec.IngressSpec;

/** A pure function that determines which names can rely on a wildcard certificate. */
record WildcardCoverage(IngressSpec ingress, CertificateRepository repository, Instant now) {
  /** Returns the names that no reliable wildcard covers. */
  SortedSet<CertificateDomain> uncovered(SortedSet<CertificateDomain> names) {
    List<CertificateDomain> reliable =
        names.stream().filter(CertificateDomain::isWildcard).filter(this::isReliable).toList();
    SortedSet<CertificateDomain> uncovered = new TreeSet<>(names);
    uncovered.removeIf(name ->
        !name.isWildcard() && reliable.stream().anyMatch(wildcard -> wildcard.covers(name)));
    return Collections.unmodifiableSortedSet(uncovered);
  }

  /**
   * A wildcard that cannot be issued or renewed must not prevent names from getting their own
   * certificates.
   */
  private boolean isReliable(CertificateDomain wildcard) {
    return isInZone(wildcard)
        && Optional.ofNullable(repository.certificates().get(wildcard))
            .filter(this::isUsable)
            .map(record ->
                now.isBefore(CertificateSchedule.overdue(record.notBefore(), record.notAfter())))
            .orElseGet(() -> isOrderHealthy(wildcard));
  }

  /** A staging certificate counts only while the staging server is configured. */
  private boolean isUsable(CertificateRecord record) {
    return !record.isStaging() || ingress.acme() instanceof IngressSpec.Acme.LetsEncryptStaging;
  }

  private boolean isInZone(CertificateDomain wildcard) {
    return ingress.dns().flatMap(dns -> dns.zoneOf(wildcard.domain())).isPresent();
  }

  private boolean isOrderHealthy(CertificateDomain wildcard) {
    return Optional.ofNullable(repository.orders().get(wildcard))
        .filter(AcmeOrderRecord::hasFailed)
        .isEmpty();
  }
}
