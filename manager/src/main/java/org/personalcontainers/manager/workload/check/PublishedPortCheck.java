package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Rejects a port for all nodes that the ingress or another running stack publishes. */
final class PublishedPortCheck implements DeploymentCheck {
  /**
   * Allows the ports that the stack has already, and those in host mode, which need only be free on
   * the service's node.
   */
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    Optional<StackRevision> current = input.current();
    List<ServicePort> added =
        file.compose().services().values().stream()
            .flatMap(service -> service.resources().ports().stream())
            .filter(port -> port.mode() == ServicePort.Mode.INGRESS && port.published().isPresent())
            .filter(port -> current.filter(revision -> publishes(revision.stack(), port)).isEmpty())
            .toList();
    if (added.isEmpty()) {
      return List.of();
    }
    List<String> problems = new ArrayList<>();
    input
        .others()
        .forEach((other, rendered) -> {
          List<ServicePort> used = ports(rendered);
          added.stream()
              .filter(port -> used.stream().anyMatch(it -> overlap(it, port)))
              .forEach(port -> problems.add(describe(port, other)));
        });
    if (!problems.isEmpty()) {
      throw ApiException.invalidStack(
          problems,
          "to serve a web app over HTTPS instead of its port, add --domain HOST; otherwise, publish another port");
    }
    return List.of();
  }

  private static String describe(ServicePort port, StackName other) {
    return "port %s/%s is already used by %s"
        .formatted(
            port.published().orElseThrow(),
            port.protocol().name().toLowerCase(Locale.ROOT),
            StackCatalogue.INGRESS_STACKS.contains(other)
                ? "the ingress"
                : "stack \"" + other + "\"");
  }

  private static boolean publishes(RenderedStack stack, ServicePort port) {
    return ports(stack).stream().anyMatch(it -> overlap(it, port));
  }

  private static List<ServicePort> ports(RenderedStack stack) {
    return ComposeYaml.services(stack)
        .flatMap(service -> service.resources().ports().stream())
        .toList();
  }

  private static boolean overlap(ServicePort first, ServicePort second) {
    return first.protocol() == second.protocol()
        && first.published().filter(second.published().orElseThrow()::overlaps).isPresent();
  }
}
