package org.personalcontainers.core.api.workload;

import java.util.SortedMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A request to scale services of a stack.
 *
 * @param replicas the new number of replicas of each service
 */
public record ScaleStackRequest(SortedMap<ServiceName, Integer> replicas) {
  public ScaleStackRequest {
    replicas = SortedCopies.copy(replicas);
  }
}
