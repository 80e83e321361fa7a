package org.personalcontainers.manager.user;

import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.UserRole;

/**
 * The authenticated client of an API request.
 *
 * @param name the name that is recorded in the history and in events
 * @param origin the client's IP address, or "local" for the Unix socket
 */
public record Caller(String name, UserRole role, String origin) {
  /** Returns the caller as events record it. */
  public ClusterEvent.Actor actor() {
    return new ClusterEvent.Actor(name, origin);
  }
}
