package org.personalcontainers.core.api.workload;

import java.util.List;
import org.personalcontainers.core.compose.ServiceName;

/**
 * A request to replace the containers of a stack.
 *
 * @param services the services to restart; if empty, all services except jobs
 */
public record RestartStackRequest(List<ServiceName> services) {
  public RestartStackRequest {
    services = List.copyOf(services);
  }
}
