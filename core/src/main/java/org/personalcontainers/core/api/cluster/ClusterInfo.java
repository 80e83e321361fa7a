package org.personalcontainers.core.api.cluster;

import java.util.Optional;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.NodeName;

/**
 * Identifies the cluster.
 *
 * @param epoch incremented only by recovery and restore
 * @param leader the node of the Raft leader; empty if there is currently no leader
 */
public record ClusterInfo(
    ClusterName cluster, ClusterId id, long epoch, long revision, Optional<NodeName> leader) {}
