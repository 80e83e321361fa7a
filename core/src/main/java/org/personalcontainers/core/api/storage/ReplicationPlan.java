package org.personalcontainers.core.api.storage;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.status.DirectoryContents;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;

/**
 * What replicating a local volume does.
 *
 * @param source the node whose files are replicated; empty in a dry run if several nodes have files
 *     and the user has to choose
 * @param nodes the nodes that will hold a brick; empty without a source
 * @param restarts the services and other containers that are restarted once
 * @param specDiff the change to cluster.yml; empty if there is none
 * @param localVolumes the named volumes that stay on one node until they are moved to block volumes
 * @param operation empty in a dry run
 */
public record ReplicationPlan(
    VolumeName volume,
    List<Directory> directories,
    Optional<NodeName> source,
    List<NodeName> nodes,
    List<String> restarts,
    String specDiff,
    List<String> localVolumes,
    Optional<OperationId> operation) {
  public ReplicationPlan {
    directories = List.copyOf(directories);
    nodes = List.copyOf(nodes);
    restarts = List.copyOf(restarts);
    localVolumes = List.copyOf(localVolumes);
  }

  /** One node's directory of the local volume. */
  public record Directory(NodeName node, HostPath path, DirectoryContents contents) {}

  /** Names the node whose files are replicated. It can be omitted if at most one node has files. */
  public record Request(Optional<NodeName> from) {}
}
