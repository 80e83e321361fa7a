package org.personalcontainers.core.compose;

import org.personalcontainers.core.value.LabelName;

/**
 * A service's part in a network namespace that {@code network_mode: service:NAME} shares. See ADR
 * 96.
 *
 * @param name that of the owner in the swarm, which is unique in the cluster
 * @param owner the service for which Docker creates the namespace
 * @param joins false for the owner itself
 */
public record NetworkNamespace(String name, ServiceName owner, boolean joins) {
  /** Only the node on which the owner is healthy has a label with this prefix. */
  public static final String LABEL_PREFIX = HostAccess.LABEL_PREFIX + "network-";

  public LabelName label() {
    return new LabelName(LABEL_PREFIX + HostAccess.hash(name));
  }

  public String constraint() {
    return "node.labels." + label() + " == " + HostAccess.LABEL_VALUE;
  }
}
