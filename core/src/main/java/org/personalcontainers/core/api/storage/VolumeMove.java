package org.personalcontainers.core.api.storage;

import java.util.Optional;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;

/**
 * The operation that moves a named volume, or a directory that a stack mounts.
 *
 * @param copies whether the stack stops while its files are copied; otherwise a block volume is
 *     only attached on another node
 * @param content the revision that runs afterwards; empty if the stack is stopped
 */
public record VolumeMove(
    OperationList.Item operation, StackName stack, boolean copies, Optional<ContentHash> content) {
  /**
   * The destination.
   *
   * @param to by default the current kind if a node is given, and otherwise a block volume
   */
  public record Request(Optional<StorageKind> to, Optional<NodeName> node) {}
}
