package org.personalcontainers.manager.workload.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.HostAccess;
import org.personalcontainers.core.compose.IngressNetworks;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.HostAccessKeys;
import org.personalcontainers.core.compose.yaml.NetworkAttachments;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Reports how a deployment changes the connections between stacks. */
public record IsolationWarnings(StackName stack, SortedMap<StackName, DesiredStack> desired) {
  public List<String> of(Optional<StackRevision> before, StackRevision next) {
    List<String> warnings = new ArrayList<>();
    if (before.filter(next::hasSameContent).isPresent()
        || StackCatalogue.INGRESS_STACKS.contains(stack)) {
      return warnings;
    }
    before.ifPresent(old -> warnings.addAll(newlyJoined(old, next)));
    boolean isShared = isOnSharedNetwork(next);
    if (!isShared && before.filter(IsolationWarnings::isOnSharedNetwork).isPresent()) {
      warnings.add(
          "the stack leaves the shared network proxy_traefik, and can no longer connect to the stacks there or be reached by them; to stay on it, deploy with --network proxy_traefik");
    }
    if (isShared && !namesSharedNetwork(ComposeYaml.tree(next.text()))) {
      warnings.add(
          "the stack is not isolated: --network or its label prometheus.io/scrape puts it on the shared network proxy_traefik");
    }
    int number = NetworkAttachments.poolNumber(stack, next.stack()).orElse(0);
    if (IngressNetworks.attached(desired).filter(size -> size < number).isPresent()) {
      warnings.add(
          "the ingress has no free network for this stack, so it first restarts with more networks; each node in turn serves no requests during its restart");
    }
    return warnings;
  }

  /** Until a service is replaced, and after a rollback, it bypasses a VPN that it is to join. */
  private List<String> newlyJoined(StackRevision before, StackRevision next) {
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
          list.items().stream().anyMatch(IsolationWarnings::namesSharedNetwork);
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
