package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import org.personalcontainers.core.image.RegistryHost;

/** The registries that the cluster has credentials for. Passwords are never returned. */
public record RegistryList(List<Registry> registries) {
  public RegistryList {
    registries = List.copyOf(registries);
  }

  /**
   * One login.
   *
   * @param by the user who stored it
   */
  public record Registry(RegistryHost host, String username, Instant at, String by) {}

  /** The credentials for a registry. The password can be an access token. */
  public record LoginRequest(String username, String password) {
    @Override
    public String toString() {
      return "LoginRequest[***]";
    }
  }
}
