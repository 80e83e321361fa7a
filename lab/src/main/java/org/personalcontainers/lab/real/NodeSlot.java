package org.personalcontainers.lab.real;

import java.util.Optional;
import org.personalcontainers.core.value.NodeName;

/**
 * A lab machine and its host number in the lab's subnet. Without VM settings, it is a container.
 */
record NodeSlot(NodeName name, int host, NodeKind kind, Optional<VmSettings> vm) {
  static final int FIRST_NODE = 11;
  static final int FIRST_PLAIN_HOST = 101;

  NodeSlot {
    if (host < FIRST_NODE || host > 250) {
      throw new IllegalArgumentException("invalid host number " + host + " for a lab subnet");
    }
  }
}
