package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.IngressNetworkAssignments;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Checks a stack's own network to the ingress, and reports changes to what it can reach. */
final class IsolationCheck implements DeploymentCheck {
  @Override
  public List<String> checkRevision(DeploymentInput input) {
    if (new IngressNetworkAssignments(input.repository())
        .isTaken(input.name(), input.revision().stack())) {
      throw ApiException.conflict(
          "another stack has just taken the network of stack \"" + input.name() + "\"",
          "try again");
    }
    return List.of();
  }

  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    StackName stack = input.name();
    Optional<StackRevision> before = input.current();
    StackRevision next = input.revision();
    List<String> warnings = new ArrayList<>();
    if (before.filter(next::hasSameContent).isPresent()
        || StackCatalogue.INGRESS_STACKS.contains(stack)) {
      return warnings;
    }
    before.ifPresent(old -> warnings.addAll(newlyJoined(stack, old, next)));
    boolean isShared = isOnSharedNetwork(next);
    if (!isShared && before.filter(IsolationCheck::isOnSharedNetwork).isPresent()) {
      warnings.add(
          "the stack leaves the shared network proxy_traefik, and can no longer connect to the stacks there or be reached by them; to stay on it, deploy with --network proxy_traefik");
    }
    if (isShared && !namesSharedNetwork(ComposeYaml.tree(next.text()))) {
      warnings.add(
          "the stack is not isolated: --network or its label prometheus.io/scrape puts it on the shared network proxy_traefik");
    }
    int number = NetworkAttachments.poolNumber(stack, next.stack()).orElse(0);
    if (IngressNetworks.attached(input.stacks()).filter(size -> size < number).isPresent()) {
      warnings.add(
          "the ingress has no free network for this stack, so it first restarts with more networks; each node in turn serves no requests during its restart");
    }
    return warnings;
  }

  /** Until a service is replaced, and after a rollback, it bypasses a VPN that it is to join. */
  private static List<String> newlyJoined(
      StackName stack, StackRevision before, StackRevision next) {
    SortedMap<ServiceName, HostAccess> access = HostAccessKeys.of(next.stack());
    access.values().removeIf(it -> it.joined().isEmpty());
    return access.isEmpty()
        ? List.of()
        : ComposeYaml.services(before.stack())
            .filter(old -> access.containsKey(old.name()))
            .filter(old -> old.resources().hostAccess().flatMap(HostAccess::joined).isEmpty())
            .map(old ->
                "service %s keeps its current network until it is replaced, and gets it back in a rollback; to prevent that, first run: pcctl stack scale %s %1$s=0"
                    .formatted(old.name(), stack))
            .toList();
  }

  private static boolean namesSharedNetwork(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> scalar.text().equals(IngressNetworks.SHARED);
      case YamlNode.Sequence list ->
          list.items().stream().anyMatch(IsolationCheck::namesSharedNetwork);
      case YamlNode.Mapping map ->
          map.entry(IngressNetworks.SHARED).isPresent()
              || map.entries().stream().anyMatch(entry -> namesSharedNetwork(entry.value()));
      case YamlNode.Invalid _ -> false;
    };
  }

  private static boolean isOnSharedNetwork(StackRevision revision) {
    return revision.stack().compose().contains(IngressNetworks.SHARED)
        && ComposeYaml.parse(revision.stack())
            .filter(file ->
                file.services().values().stream()
                    .anyMatch(
                        service -> NetworkAttachments.isOnSharedIngressNetwork(file, service)))
            .isPresent();
  }
}
