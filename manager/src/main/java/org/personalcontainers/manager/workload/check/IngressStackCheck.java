package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.cert.TraefikHostNames;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.ingress.HaproxyRouteParser;
import org.personalcontainers.core.compose.ingress.TraefikLabels;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;

/** Checks a deployment against the ingress stack that the cluster runs. */
final class IngressStackCheck implements DeploymentCheck {
  /** Throws if the stack is an ingress stack and the other one is running. */
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    StackName stack = input.name();
    for (StackName other : StackCatalogue.INGRESS_STACKS) {
      if (StackCatalogue.INGRESS_STACKS.contains(stack) && input.others().containsKey(other)) {
        throw ApiException.conflict(
            "stack \"%s\" cannot run together with stack \"%s\": both are an ingress on ports 80 and 443"
                .formatted(stack, other),
            "to switch, first run: pcctl stack stop " + other);
      }
    }
    return List.of();
  }

  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    return Stream.concat(missingIngress(input, file).stream(), haproxyWarnings(input).stream())
        .toList();
  }

  /** Only a warning, because the operator may run a different reverse proxy. */
  private static Optional<String> missingIngress(DeploymentInput input, SubmittedFile file) {
    boolean hasIngress =
        StackCatalogue.INGRESS_STACKS.contains(input.name())
            || StackCatalogue.INGRESS_STACKS.stream().anyMatch(input.stacks()::containsKey);
    return TraefikHostNames.of(file.compose()).stream()
        .findFirst()
        .filter(_ -> !hasIngress)
        .map(host ->
            host
                + " is not reachable yet because the ingress (Traefik) is not deployed; to deploy it, run: pcctl stack deploy core");
  }

  /** Names each service that HAProxy does not serve. Deploying HAProxy affects all stacks. */
  private static List<String> haproxyWarnings(DeploymentInput input) {
    SortedMap<StackName, RenderedStack> stacks = new TreeMap<>();
    if (input.name().equals(StackCatalogue.HAPROXY_STACK)) {
      stacks.putAll(input.others());
    } else if (input.stacks().get(StackCatalogue.HAPROXY_STACK) instanceof DesiredStack.Running) {
      stacks.put(input.name(), input.revision().stack());
    }
    List<String> warnings = new ArrayList<>();
    stacks.forEach(
        (name, stack) -> ComposeYaml.services(stack).forEach(it -> check(name, it, warnings)));
    return warnings;
  }

  private static void check(StackName stack, ComposeService service, List<String> warnings) {
    SortedMap<String, String> labels = service.metadata().deployLabels();
    try {
      if (TraefikLabels.isEnabled(labels)) {
        HaproxyRouteParser.parse(labels);
      }
    } catch (InvalidValueException unsupported) {
      warnings.add(
          "HAProxy does not serve service %s_%s: %s; %s"
              .formatted(stack, service.name(), unsupported.problem(), unsupported.remedy()));
    }
  }
}
