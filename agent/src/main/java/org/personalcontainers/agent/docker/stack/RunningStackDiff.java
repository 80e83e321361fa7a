package org.personalcontainers.agent.docker.stack;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.InvalidValueException;
import org.personalcontainers.core.status.ServiceStatus.Rollout;

/**
 * Compares the running services of a stack with its compose file.
 *
 * @param running the stack's current services
 */
record RunningStackDiff(ComposeFile file, List<SwarmStackService> running) {
  /**
   * Returns the stack with only the services that need an update, or empty if all are up to date.
   */
  Optional<RenderedStack> changedServices(RenderedStack stack) {
    Set<ServiceName> upToDate = upToDate();
    return upToDate.containsAll(file.services().keySet())
        ? Optional.empty()
        : Optional.of(
            new RenderedStack(
                ComposeYaml.withoutServices(file, upToDate), stack.configs(), stack.secrets()));
  }

  /**
   * A service whose update is paused does not count as up to date, so that the update is retried.
   */
  private Set<ServiceName> upToDate() {
    return running.stream()
        .filter(service -> service.status().rollout() != Rollout.PAUSED)
        .filter(service -> service.status().content().isPresent())
        .filter(service -> service.status().content().equals(desiredContent(service.name())))
        .map(SwarmStackService::name)
        .collect(Collectors.toSet());
  }

  private Optional<ContentHash> desiredContent(ServiceName name) {
    return Optional.ofNullable(file.services().get(name)).flatMap(RunningStackDiff::content);
  }

  private static Optional<ContentHash> content(ComposeService service) {
    String label = service.metadata().deployLabels().getOrDefault(ServiceHashLabel.NAME, "");
    return InvalidValueException.ifValid(() -> new ContentHash(label));
  }

  /** Returns the running services that are no longer in the compose file. */
  List<SwarmStackService> obsoleteServices() {
    return running.stream()
        .filter(service -> !file.services().containsKey(service.name()))
        .toList();
  }
}
