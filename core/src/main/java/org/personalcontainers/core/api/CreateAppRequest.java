package org.personalcontainers.core.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.spec.SortedCopies;

/**
 * A request to create an app, as with {@code pcctl app deploy}.
 *
 * @param domain without a domain, only other services can reach the app
 * @param internal whether the domain is served on the internal entry point
 * @param port the container's HTTP port; 80 by default
 * @param volumes each NAME:TARGET or PATH:TARGET
 * @param memory the limit of each container, such as 256M
 */
public record CreateAppRequest(
    String image,
    Optional<String> domain,
    boolean internal,
    Optional<Integer> port,
    Optional<Integer> replicas,
    SortedMap<String, String> env,
    List<String> volumes,
    Optional<String> memory) {
  public CreateAppRequest {
    env = SortedCopies.copy(env);
    volumes = List.copyOf(volumes);
  }

  /** Omits the environment, which may contain secrets. */
  @Override
  public String toString() {
    return "CreateAppRequest[" + image + "]";
  }
}
