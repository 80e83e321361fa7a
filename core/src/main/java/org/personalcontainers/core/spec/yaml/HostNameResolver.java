package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import org.personalcontainers.core.value.IpAddress;

/** Resolves a host name, only to suggest an address in a remedy. It can block but never throws. */
public interface HostNameResolver {
  Optional<IpAddress> resolve(String hostName);

  /** Returns a resolver that resolves nothing and does no I/O. */
  static HostNameResolver none() {
    return hostName -> Optional.empty();
  }
}
