package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.IngressNetworks;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Checks stacks against the internal entry point in cluster.yml. */
public record InternalIngressCheck(IngressSpec ingress) {
  private static final String REMEDY =
      "set ingress.internal.address to a LAN, VPN or loopback address with: pcctl cluster edit";

  /** Finds internal routers in a rendered file without parsing it. */
  private static final Pattern INTERNAL_ROUTER =
      Pattern.compile("(?im)\\.entrypoints\\W{1,4}" + InternalIngress.ENTRY_POINT + "\\W?$");

  /**
   * Returns the warnings for a deployment. A missing entry point is an error only for an app,
   * because a compose file may be meant for another Traefik.
   */
  public List<String> validate(StackName name, StackRevision revision) {
    ComposeFile file = revision.renderedServices().file();
    checkPort(name, file);
    SortedSet<CertificateDomain> names = TraefikHostNames.internalNames(file);
    if (!names.isEmpty() && ingress.internal().isEmpty()) {
      String problem = unreachable(names.first().value());
      if (revision.app()) {
        throw ApiException.unprocessable(problem, REMEDY);
      }
      return List.of(problem + "; " + REMEDY);
    }
    return names.stream()
        .filter(host -> ingress.email().isPresent() && !ingress.canCertifyInternal(host.domain()))
        .map(host ->
            "no certificate is ordered for the internal name "
                + host
                + " because it is in no DNS zone; to get one, add ingress.zones or set"
                + " ingress.internal.challenge to http with: pcctl cluster edit")
        .toList();
  }

  private static String unreachable(String subject) {
    return subject + " is not reachable because the cluster has no internal entry point";
  }

  /** Throws if a running stack publishes the port of the internal entry point. */
  public void checkPorts(StackRepository repository, SortedMap<StackName, DesiredStack> desired) {
    repository
        .running(desired)
        .forEach((name, revision) ->
            RenderedServices.parse(revision.stack().compose())
                .ifPresent(services -> checkPort(name, services.file())));
  }

  /** Docker would take the port over on every address. */
  private void checkPort(StackName name, ComposeFile file) {
    int port = ingress.internalPort();
    boolean isPublished =
        file.services().values().stream()
            .flatMap(service -> service.resources().ports().stream())
            .filter(published -> published.protocol() == ServicePort.Protocol.TCP)
            .flatMap(published -> published.published().stream())
            .anyMatch(new ServicePort.Range(port, port)::overlaps);
    if (isPublished && ingress.internal().isPresent()) {
      throw ApiException.unprocessable(
          "stack \"%s\" and the internal entry point cannot both use port %d".formatted(name, port),
          "publish another port, or change ingress.internal.port with: pcctl cluster edit");
    }
  }

  /**
   * A running stack that does not match the ingress section.
   *
   * @param outdated whether it was deployed with earlier settings
   */
  public record Mismatch(StackName stack, boolean outdated, String problem, String remedy) {}

  public static List<Mismatch> mismatches(PlanningInput input, StackRepository repository) {
    return repository.running(input.stacks()).entrySet().stream()
        .flatMap(stack -> mismatch(input, stack.getKey(), stack.getValue()).stream())
        .toList();
  }

  private static Optional<Mismatch> mismatch(
      PlanningInput input, StackName name, StackRevision revision) {
    if (StackCatalogue.INGRESS_STACKS.contains(name)
        && IngressNetworks.attached(input.stacks()).orElse(0)
            < IngressNetworks.highestInUse(input.stacks())) {
      return Optional.of(
          new Mismatch(
              name,
              true,
              "it lacks the networks of isolated stacks, which wait for it",
              "deploy it again; the service that receives the requests needs the container label "
                  + IngressSpec.LABEL));
    }
    Optional<ApiError> noLogin =
        LoginCheck.obstacle(input.spec(), input.stacks())
            .filter(_ -> LoginLabels.isUsed(revision.stack()));
    if (noLogin.isPresent()) {
      return noLogin.map(it ->
          new Mismatch(name, false, "no user can open it, because " + it.message(), it.remedy()));
    }
    if (revision.hasOutdatedVariables(input.spec(), input.stacks(), name)) {
      String source = StackCatalogue.contains(revision.file()) ? revision.file() : "FILE";
      return Optional.of(
          new Mismatch(
              name,
              true,
              "the ingress section of cluster.yml has changed since it was deployed"
                  + (name.equals(StackCatalogue.CORE_STACK)
                      ? ", or tracing was turned on or off"
                      : ""),
              "run: pcctl stack deploy "
                  + (source.equals(name.value()) ? source : source + " --name " + name)));
    }
    return input.spec().ingress().internal().isEmpty()
            && INTERNAL_ROUTER.matcher(revision.stack().compose()).find()
        ? Optional.of(new Mismatch(name, false, unreachable("the stack"), REMEDY))
        : Optional.empty();
  }
}
