package org.personalcontainers.manager.workload.certificates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.api.workload.CertificateList;
import org.personalcontainers.core.api.workload.CertificateList.State;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.HostStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;

/**
 * Builds the API representation of the certificates.
 *
 * @param required the names that need a certificate
 */
public record CertificateView(
    PlanningInput input,
    SortedSet<CertificateDomain> required,
    CertificateRepository repository,
    Instant now) {
  public CertificateList all() {
    SortedMap<CertificateDomain, CertificateRecord> certificates = repository.certificates();
    SortedMap<CertificateDomain, AcmeOrderRecord> orders = repository.orders();
    TreeSet<CertificateDomain> names = new TreeSet<>(required);
    names.addAll(certificates.keySet());
    names.addAll(orders.keySet());
    return new CertificateList(
        names.stream()
            .map(name ->
                of(
                    name,
                    Optional.ofNullable(certificates.get(name)),
                    Optional.ofNullable(orders.get(name))))
            .toList(),
        input.spec().ingress().email().isPresent());
  }

  private CertificateList.Item of(
      CertificateDomain name, Optional<CertificateRecord> record, Optional<AcmeOrderRecord> order) {
    Optional<AcmeOrderRecord.Failure> failure = order.flatMap(AcmeOrderRecord::lastFailure);
    return new CertificateList.Item(
        name,
        state(name, record, order),
        record.map(this::issued),
        failure.map(AcmeOrderRecord.Failure::problem).orElse(""),
        failure.map(AcmeOrderRecord.Failure::retryAt).or(() -> renewal(name, record, order)));
  }

  private Optional<Instant> renewal(
      CertificateDomain name, Optional<CertificateRecord> record, Optional<AcmeOrderRecord> order) {
    return order.isPresent() || !required.contains(name)
        ? Optional.empty()
        : record.map(existing ->
            CertificateSchedule.renewal(name, existing.notBefore(), existing.notAfter()));
  }

  private State state(
      CertificateDomain name, Optional<CertificateRecord> record, Optional<AcmeOrderRecord> order) {
    if (order.flatMap(existing -> existing.remainingBackoff(now)).isPresent()) {
      return State.FAILED;
    }
    if (order.isPresent() || record.isEmpty()) {
      return State.PENDING;
    }
    if (!required.contains(name)) {
      return State.UNUSED;
    }
    return record.filter(existing -> now.isBefore(existing.notAfter())).isPresent()
        ? State.VALID
        : State.PENDING;
  }

  /**
   * Bundles are installed as a whole, so a node with an outdated bundle counts as missing every
   * certificate.
   */
  private CertificateList.IssuedCertificate issued(CertificateRecord record) {
    List<NodeName> installed = new ArrayList<>();
    List<NodeName> missing = new ArrayList<>();
    for (NodeName node : input.spec().nodes().keySet()) {
      if (input.spec().ingress().isIngressNode(node)) {
        (hasCurrentBundle(node) ? installed : missing).add(node);
      }
    }
    return new CertificateList.IssuedCertificate(
        record.issuer(), record.notAfter(), installed, missing);
  }

  private boolean hasCurrentBundle(NodeName node) {
    return input
        .known(node, NodeStatus::host)
        .flatMap(HostStatus::certificates)
        .equals(Optional.of(repository.bundle().content()));
  }
}
