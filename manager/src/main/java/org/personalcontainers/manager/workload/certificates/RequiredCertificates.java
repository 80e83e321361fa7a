package org.personalcontainers.manager.workload.certificates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.manager.workload.stack.FallbackRevisions;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Determines the names that need a certificate. */
public final class RequiredCertificates {
  private RequiredCertificates() {}

  /** Returns the names that need their own certificate because no wildcard covers them. */
  public static SortedSet<CertificateDomain> of(
      PlanningInput input,
      StackRepository stackRepository,
      CertificateRepository certificateRepository,
      Instant now) {
    var wildcards = new WildcardCoverage(input.spec().ingress(), certificateRepository, now);
    return wildcards.uncovered(all(input, stackRepository));
  }

  /**
   * Returns the host names of running stacks and the wildcards in the spec. Empty if {@code
   * ingress.email} is not set.
   */
  static SortedSet<CertificateDomain> all(PlanningInput input, StackRepository stackRepository) {
    IngressSpec ingress = input.spec().ingress();
    if (ingress.email().isEmpty()) {
      return new TreeSet<>();
    }
    SortedSet<CertificateDomain> names = running(input, stackRepository);
    internalOnly(input, stackRepository).stream()
        .filter(name -> !ingress.canCertifyInternal(name.domain()))
        .forEach(names::remove);
    names.addAll(wildcardNames(ingress));
    return names;
  }

  /**
   * Returns the host names of running stacks and the web UI, whether or not certificates are
   * enabled.
   */
  public static SortedSet<CertificateDomain> running(
      PlanningInput input, StackRepository stackRepository) {
    SortedSet<CertificateDomain> names =
        names(stacks(input, stackRepository), TraefikHostNames::of);
    uiName(input).ifPresent(names::add);
    return names;
  }

  /** Returns the host names that no running stack serves on a public entry point. */
  public static SortedSet<CertificateDomain> internalOnly(
      PlanningInput input, StackRepository stackRepository) {
    List<RenderedStack> stacks = stacks(input, stackRepository);
    SortedSet<CertificateDomain> names = names(stacks, TraefikHostNames::internalNames);
    if (!names.isEmpty()) {
      names.removeAll(names(stacks, TraefikHostNames::publicNames));
    }
    boolean internalUi = input.spec().ingress().ui() == IngressSpec.Ui.INTERNAL;
    uiName(input).ifPresent(internalUi ? names::add : names::remove);
    return names;
  }

  private static Optional<CertificateDomain> uiName(PlanningInput input) {
    return input.spec().ingress().uiHost().map(host -> new CertificateDomain(host.value()));
  }

  private static List<CertificateDomain> wildcardNames(IngressSpec ingress) {
    return ingress.dns().stream()
        .flatMap(dns -> dns.wildcards().stream())
        .map(CertificateDomain::wildcard)
        .toList();
  }

  /**
   * Returns the desired revisions, and the revisions that are still running until those have
   * started.
   */
  private static List<RenderedStack> stacks(PlanningInput input, StackRepository stackRepository) {
    List<RenderedStack> running = new ArrayList<>();
    input
        .stacks()
        .forEach((name, desired) -> {
          if (desired instanceof DesiredStack.Running run) {
            stackRepository.rendered(name, run.content()).ifPresent(running::add);
          }
        });
    for (var revision : FallbackRevisions.of(input).revisions(stackRepository).values()) {
      running.add(revision.stack());
    }
    return running;
  }

  /** A file rendered by an older version may no longer parse. Its names get no new certificate. */
  private static SortedSet<CertificateDomain> names(
      List<RenderedStack> stacks, Function<ComposeFile, SortedSet<CertificateDomain>> select) {
    return stacks.stream()
        .flatMap(stack -> RenderedServices.parse(stack.compose()).stream())
        .flatMap(services -> select.apply(services.file()).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
