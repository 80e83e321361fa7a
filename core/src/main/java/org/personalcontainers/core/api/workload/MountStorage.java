package org.personalcontainers.core.api.workload;

import java.util.Optional;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.NodeName;

/**
 * Where the data of one mount lives.
 *
 * @param target the path in the container
 * @param source the name of the volume, or the path on the nodes; empty for temporary data
 * @param node the node of a local volume or of a writable path; empty if each task uses the volume
 *     of its own node
 * @param survivesNodeLoss empty if the cluster does not manage the storage
 */
public record MountStorage(
    ServiceName service,
    String target,
    Kind kind,
    String source,
    Optional<NodeName> node,
    Optional<Boolean> survivesNodeLoss) {
  public enum Kind {
    BLOCK,
    /** A path on a cluster volume. */
    SHARED,
    LOCAL,
    /** A path on a NAS share. */
    NAS,
    /** A path outside the cluster's volumes. */
    HOST,
    /** A volume that Docker does not keep on one known node, such as one with a driver. */
    EXTERNAL,
    /** A tmpfs or an anonymous volume, which is deleted with its container. */
    TEMPORARY
  }
}
