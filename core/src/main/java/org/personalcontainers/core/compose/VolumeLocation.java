package org.personalcontainers.core.compose;

import java.util.Optional;
import org.personalcontainers.core.value.NodeName;

/**
 * The place of a volume's data.
 *
 * @param node present for a local volume only; the ledger has the node of a block volume
 */
public record VolumeLocation(StorageKind kind, Optional<NodeName> node) {
  public static final VolumeLocation BLOCK =
      new VolumeLocation(StorageKind.BLOCK, Optional.empty());
  public static final VolumeLocation SHARED =
      new VolumeLocation(StorageKind.SHARED, Optional.empty());

  public VolumeLocation {
    if (node.isPresent() != (kind == StorageKind.LOCAL)) {
      throw new IllegalArgumentException("a volume has a node if and only if it is local");
    }
  }

  public static VolumeLocation local(NodeName node) {
    return new VolumeLocation(StorageKind.LOCAL, Optional.of(node));
  }
}
