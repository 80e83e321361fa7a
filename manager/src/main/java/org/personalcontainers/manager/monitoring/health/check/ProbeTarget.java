package org.personalcontainers.manager.monitoring.health.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.workload.gate.IngressCheck;
import org.personalcontainers.transport.http.HttpProbe;

/**
 * A part of the request path that should work: the ingress on one node, or a route to a service.
 */
public sealed interface ProbeTarget {
  StackName stack();

  /** Identifies the deployment, so that a result does not outlast it. */
  ContentHash content();

  ServiceName service();

  default boolean isFailure(int status) {
    return status == HttpProbe.NO_RESPONSE;
  }

  record Ingress(StackName stack, ContentHash content, ServiceName service, NodeSpec node)
      implements ProbeTarget {}

  /**
   * A host name of a service.
   *
   * @param isHealthPath whether the service promises to respond to the path without an error
   * @param internal whether the host name is on the internal entry point
   */
  record Route(
      StackName stack,
      ContentHash content,
      ServiceName service,
      String host,
      String path,
      boolean isHealthPath,
      boolean internal)
      implements ProbeTarget {
    /** Any other status can be the intended response of the service or of a middleware. */
    @Override
    public boolean isFailure(int status) {
      return status == HttpProbe.NO_RESPONSE
          || (isHealthPath ? status >= 500 : status >= 502 && status <= 504);
    }
  }

  /**
   * Returns the routes of a stack. For an ingress stack, it also returns a target for each node.
   */
  static List<ProbeTarget> of(
      StackName stack, ContentHash content, ComposeFile file, List<NodeSpec> ingressNodes) {
    List<ProbeTarget> targets = new ArrayList<>();
    for (ComposeService service : file.services().values()) {
      ServiceName name = service.name();
      if (StackCatalogue.INGRESS_STACKS.contains(stack)
          && new RenderedServices(file).hasHostPort(name)) {
        ingressNodes.forEach(node -> targets.add(new Ingress(stack, content, name, node)));
      }
      SortedMap<String, String> labels = service.metadata().deployLabels();
      Optional<String> health = IngressCheck.of(name, labels).flatMap(IngressCheck::healthPath);
      Set<CertificateDomain> internalNames = TraefikHostNames.internalNames(labels);
      for (var route : TraefikHostNames.routedPaths(labels).entrySet()) {
        String host = route.getKey().value();
        String path = health.orElse(route.getValue());
        boolean internal = internalNames.contains(route.getKey());
        targets.add(new Route(stack, content, name, host, path, health.isPresent(), internal));
      }
    }
    return targets;
  }
}
