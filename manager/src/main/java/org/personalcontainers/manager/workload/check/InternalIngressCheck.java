package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Checks stacks against the internal entry point in cluster.yml. */
public final class InternalIngressCheck implements DeploymentCheck {
  static final String REMEDY =
      "set ingress.internal.address to a LAN, VPN or loopback address with: pcctl cluster edit";

  /**
   * A missing entry point is an error only for an app, because a compose file may be meant for
   * another Traefik.
   */
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    IngressSpec ingress = input.spec().ingress();
    ComposeFile rendered = input.rendered();
    checkPort(ingress, input.name(), rendered);
    SortedSet<CertificateDomain> names = TraefikHostNames.internalNames(rendered);
    if (!names.isEmpty() && ingress.internal().isEmpty()) {
      String problem = unreachable(names.first().value());
      if (input.revision().app()) {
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

  static String unreachable(String subject) {
    return subject + " is not reachable because the cluster has no internal entry point";
  }

  /** Throws if a running stack publishes the port of the internal entry point. */
  public static void checkPorts(
      IngressSpec ingress, StackRepository repository, SortedMap<StackName, DesiredStack> desired) {
    repository
        .running(desired)
        .forEach((name, revision) ->
            RenderedServices.parse(revision.stack().compose())
                .ifPresent(services -> checkPort(ingress, name, services.file())));
  }

  /** Docker would take the port over on every address. */
  private static void checkPort(IngressSpec ingress, StackName name, ComposeFile file) {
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
}
