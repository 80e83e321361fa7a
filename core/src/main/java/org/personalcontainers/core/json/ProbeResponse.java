package org.personalcontainers.core.json;

import java.util.Optional;

/**
 * The result of a request that an agent sent to its node's internal entry point.
 *
 * @param status empty if the agent could not connect
 */
public record ProbeResponse(Optional<Integer> status) {
  /** The result of probing the public ports of the ingress on another node. */
  public record Ports(boolean isUp) {}

  /** Why a node cannot use a floating address; empty if it can. */
  public record Address(Optional<String> problem) {}
}
