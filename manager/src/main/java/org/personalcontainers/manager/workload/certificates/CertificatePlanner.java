package org.personalcontainers.manager.workload.certificates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.spec.IngressSpec;

/** A pure function that plans the certificate actions due at a given time. */
final class CertificatePlanner {
  /** More certificates would not fit into one bundle. */
  static final int MAX_CERTIFICATES = 100;

  private CertificatePlanner() {}

  /** One action for one certificate. */
  sealed interface Action {
    CertificateDomain name();

    /** Places a new order. */
    record PlaceOrder(CertificateDomain name, AcmeOrderRecord order) implements Action {}

    /** Has the ACME server validate the challenge and issue the certificate. */
    record FinalizeOrder(
        CertificateDomain name, AcmeOrderRecord order, AcmeOrderRecord.Placement placement)
        implements Action {}

    /** The order must wait because the certificate limit is reached. */
    record OverLimit(CertificateDomain name, AcmeOrderRecord order) implements Action {}

    /** Deletes an order that is no longer required. */
    record DropOrder(CertificateDomain name) implements Action {}

    /** Deletes a certificate that is no longer required and has expired or exceeds the limit. */
    record DeleteCertificate(CertificateDomain name) implements Action {}
  }

  /** Returns the due actions, starting with existing orders. */
  static List<Action> plan(
      Instant now,
      SortedSet<CertificateDomain> required,
      CertificateRepository certificateRepository) {
    SortedMap<CertificateDomain, AcmeOrderRecord> orders = certificateRepository.orders();
    SortedMap<CertificateDomain, CertificateRecord> certificates =
        certificateRepository.certificates();
    Set<CertificateDomain> allowed = withinLimit(required, orders, certificates);
    List<Action> actions = new ArrayList<>();
    orders.forEach((name, order) -> {
      if (!required.contains(name)) {
        actions.add(new Action.DropOrder(name));
      } else if (order.isDue(now)) {
        actions.add(nextAction(name, order, allowed));
      }
    });
    required.stream()
        .filter(name -> !orders.containsKey(name))
        .filter(name -> isDue(now, name, Optional.ofNullable(certificates.get(name))))
        .forEach(name -> actions.add(nextAction(name, AcmeOrderRecord.requested(now), allowed)));
    deletable(now, required, certificateRepository)
        .forEach(name -> actions.add(new Action.DeleteCertificate(name)));
    return actions;
  }

  /**
   * An unused certificate is kept until it expires, because it may be needed again. Above the
   * limit, those that expire first are deleted.
   */
  private static List<CertificateDomain> deletable(
      Instant now,
      SortedSet<CertificateDomain> required,
      CertificateRepository certificateRepository) {
    Set<CertificateDomain> installed = certificateRepository.bundle().certificates().keySet();
    List<Map.Entry<CertificateDomain, CertificateRecord>> unused =
        certificateRepository.certificates().entrySet().stream()
            .filter(record -> !required.contains(record.getKey()))
            .sorted(Comparator.comparing(record -> record.getValue().notAfter()))
            .toList();
    Set<CertificateDomain> excess =
        unused.stream()
            .map(Map.Entry::getKey)
            .filter(installed::contains)
            .limit(Math.max(0, installed.size() - MAX_CERTIFICATES))
            .collect(Collectors.toSet());
    return unused.stream()
        .filter(
            record -> now.isAfter(record.getValue().notAfter()) || excess.contains(record.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the names within the limit. Names with a certificate come first, then names with a
   * placed order, so that new names never displace working ones. Wildcards are always included,
   * because they free up slots.
   */
  private static Set<CertificateDomain> withinLimit(
      SortedSet<CertificateDomain> required,
      SortedMap<CertificateDomain, AcmeOrderRecord> orders,
      SortedMap<CertificateDomain, CertificateRecord> certificates) {
    Predicate<CertificateDomain> isPlaced =
        name ->
            Optional.ofNullable(orders.get(name)).flatMap(AcmeOrderRecord::placement).isPresent();
    Stream<CertificateDomain> first =
        Stream.of(
                required.stream().filter(certificates::containsKey),
                required.stream().filter(isPlaced),
                required.stream())
            .flatMap(names -> names)
            .distinct()
            .limit(MAX_CERTIFICATES);
    Stream<CertificateDomain> wildcards =
        required.stream().filter(CertificateDomain::isWildcard).limit(MAX_CERTIFICATES);
    return Stream.concat(first, wildcards).collect(Collectors.toSet());
  }

  private static Action nextAction(
      CertificateDomain name, AcmeOrderRecord order, Set<CertificateDomain> allowed) {
    if (!allowed.contains(name)) {
      return new Action.OverLimit(name, order);
    }
    return order
        .placement()
        .<Action>map(placement -> new Action.FinalizeOrder(name, order, placement))
        .orElseGet(() -> new Action.PlaceOrder(name, order));
  }

  /**
   * Returns the names to order again after the ACME server has changed, because the new server does
   * not know the existing orders. The staging server gets only open orders, because browsers do not
   * trust its certificates. Let's Encrypt is not asked to reissue its own certificates, because of
   * its rate limits.
   */
  static SortedSet<CertificateDomain> namesToReorder(
      IngressSpec.Acme server,
      SortedSet<CertificateDomain> required,
      CertificateRepository certificateRepository) {
    Set<CertificateDomain> ordered = certificateRepository.orders().keySet();
    SortedSet<CertificateDomain> reorder = new TreeSet<>(required);
    switch (server) {
      case IngressSpec.Acme.LetsEncryptStaging staging -> reorder.retainAll(ordered);
      case IngressSpec.Acme.LetsEncrypt production -> {
        Set<CertificateDomain> signed = issuedByLetsEncrypt(certificateRepository);
        reorder.removeIf(name -> signed.contains(name) && !ordered.contains(name));
      }
      case IngressSpec.Acme.Directory other -> {}
    }
    return reorder;
  }

  private static Set<CertificateDomain> issuedByLetsEncrypt(
      CertificateRepository certificateRepository) {
    return certificateRepository.certificates().entrySet().stream()
        .filter(record -> record.getValue().isLetsEncryptProduction())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static boolean isDue(
      Instant now, CertificateDomain name, Optional<CertificateRecord> record) {
    return record
        .map(existing ->
            !now.isBefore(
                CertificateSchedule.renewal(name, existing.notBefore(), existing.notAfter())))
        .orElse(true);
  }
}
