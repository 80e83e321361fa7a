package org.personalcontainers.manager.monitoring.health.workload;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.health.Severity;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.manager.monitoring.health.check.FindingCollector;
import org.personalcontainers.manager.monitoring.health.check.HealthCheck;
import org.personalcontainers.manager.monitoring.health.check.HealthInput;
import org.personalcontainers.manager.workload.certificates.AcmeOrderRecord;
import org.personalcontainers.manager.workload.certificates.CertificateRecord;
import org.personalcontainers.manager.workload.certificates.CertificateRepository;
import org.personalcontainers.manager.workload.certificates.CertificateSchedule;
import org.personalcontainers.manager.workload.certificates.RequiredCertificates;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Reports certificates that cannot be issued or renewed. A cluster without {@code ingress.email}
 * uses self-signed certificates by choice, which is not a finding.
 */
public final class CertificateHealthCheck implements HealthCheck {
  /** No public certificate authority issues certificates for these names. */
  private static final Pattern PRIVATE_NAME =
      Pattern.compile(".*\\.(lan|local|localhost|localdomain|home|home\\.arpa|internal|test)");

  @Override
  public void check(HealthInput input, FindingCollector findings) {
    CertificateRepository repository = new CertificateRepository(input.documents());
    notRenewed(input.cluster(), repository)
        .forEach((name, certificate) ->
            addNotRenewed(
                name,
                certificate,
                "Renewal is off because ingress.email is not set in cluster.yml.",
                "Set ingress.email in the settings of the web UI, or with: pcctl cluster edit",
                input.now(),
                findings));
    SortedMap<CertificateDomain, AcmeOrderRecord> orders = repository.orders();
    if (orders.isEmpty()) {
      return;
    }
    SortedMap<CertificateDomain, CertificateRecord> certificates = repository.certificates();
    orders.forEach((name, order) -> {
      if (order.hasFailed()) {
        checkOrder(name, order, Optional.ofNullable(certificates.get(name)), input, findings);
      }
    });
  }

  /** Returns the certificates that running stacks use although renewal is disabled. */
  private static SortedMap<CertificateDomain, CertificateRecord> notRenewed(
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

  private static void checkOrder(
      CertificateDomain name,
      AcmeOrderRecord order,
      Optional<CertificateRecord> certificate,
      HealthInput input,
      FindingCollector findings) {
    String problem =
        order
            .lastFailure()
            .map(failure ->
                "The leader cannot get a certificate for %s: %s."
                    .formatted(name, failure.problem()))
            .orElse("An order for %s failed, and the leader is trying again.".formatted(name));
    String argument = name.isWildcard() ? "'" + name + "'" : name.value();
    String remedy =
        "The leader retries automatically. After you fix the cause, run: pcctl cert renew "
            + argument;
    if (certificate.isPresent()) {
      addNotRenewed(name, certificate.get(), problem, remedy, input.now(), findings);
      return;
    }
    boolean isImpossible =
        PRIVATE_NAME.matcher(name.value()).matches()
            && !(input.cluster().spec().ingress().acme() instanceof IngressSpec.Acme.Directory);
    findings.add(
        FindingCode.CERTIFICATE_NOT_ISSUED,
        isImpossible ? Severity.INFO : Severity.WARNING,
        EventSubject.Kind.CERTIFICATE.named(name),
        problem + " Browsers show a certificate warning.",
        isImpossible
            ? "Let's Encrypt certifies only public names. Use a public domain, or keep the self-signed certificate."
            : remedy);
  }

  /** A failed renewal is advice while there is plenty of time for further attempts. */
  private static void addNotRenewed(
      CertificateDomain name,
      CertificateRecord certificate,
      String problem,
      String remedy,
      Instant now,
      FindingCollector findings) {
    Instant overdue = CertificateSchedule.overdue(certificate.notBefore(), certificate.notAfter());
    findings.add(
        FindingCode.CERTIFICATE_NOT_RENEWED,
        now.isBefore(overdue) ? Severity.INFO : Severity.WARNING,
        EventSubject.Kind.CERTIFICATE.named(name),
        "The certificate for %s %s on %s. %s"
            .formatted(
                name,
                now.isBefore(certificate.notAfter()) ? "expires" : "expired",
                LocalDate.ofInstant(certificate.notAfter(), ZoneOffset.UTC),
                problem),
        remedy);
  }
}
