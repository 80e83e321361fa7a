package org.personalcontainers.manager.workload.stack;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The services of a stack with no rollout in progress. During a rollout it is unknown which version
 * will end up running.
 *
 * @param services the content hash of each service
 */
public record SettledStack(SortedMap<ServiceName, ContentHash> services) {
  public SettledStack {
    services = SortedCopies.copy(services);
  }

  /** Returns empty while a service is being rolled out. */
  public static Optional<SettledStack> of(StackStatus stack) {
    return stack.services().values().stream().allMatch(SettledStack::isRolloutFinished)
        ? Optional.of(new SettledStack(contents(stack)))
        : Optional.empty();
  }

  static boolean isRolloutFinished(ServiceStatus service) {
    return switch (service.rollout()) {
      case STEADY, ROLLED_BACK -> true;
      case UPDATING, PAUSED, ROLLING_BACK -> false;
    };
  }

  private static SortedMap<ServiceName, ContentHash> contents(StackStatus stack) {
    SortedMap<ServiceName, ContentHash> contents = new TreeMap<>();
    stack
        .services()
        .forEach((service, found) ->
            found.content().ifPresent(content -> contents.put(service, content)));
    return contents;
  }
}
