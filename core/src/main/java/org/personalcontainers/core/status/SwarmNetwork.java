package org.personalcontainers.core.status;

import java.util.Optional;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;

/** A swarm-scoped network. */
public sealed interface SwarmNetwork {
  NetworkName name();

  record Overlay(NetworkName name, Optional<Subnet> subnet, boolean attachable, boolean encrypted)
      implements SwarmNetwork {}

  record Macvlan(NetworkName name, NetworkName configuration) implements SwarmNetwork {}
}
