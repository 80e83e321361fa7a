package org.personalcontainers.core.operation;

import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;

/** What an operation works on. Operations whose scopes overlap never work at the same time. */
public sealed interface OperationScope {
  record OfVolume(VolumeName name) implements OperationScope {}

  record OfStack(StackName name) implements OperationScope {}

  /** Data that belongs to no stack. */
  record OfData(DataLocation location) implements OperationScope {}

  /** The operation takes the node out of service. */
  record OfNode(NodeName name) implements OperationScope {}

  /** The operation takes one node after the other out of service. */
  record OfEachNode() implements OperationScope {}

  /** The placement of tasks. */
  record OfTasks() implements OperationScope {}

  /** The backups that belong to no stack. */
  record OfRepository() implements OperationScope {}

  /**
   * The comparison of the copies of block volumes. It only reads, and waits for a node that is
   * down.
   */
  record OfCopies() implements OperationScope {}

  record OfSelfTest() implements OperationScope {}

  record OfCluster() implements OperationScope {}

  /** A shutdown waits for no other operation. It pauses them. */
  record OfPower() implements OperationScope {}

  /**
   * The cluster overlaps everything that changes something. Any two nodes overlap, because a
   * cluster may tolerate the loss of only one. A volume or a stack overlaps only itself, so it can
   * be repaired while an operation on a node waits for that.
   */
  default boolean overlaps(OperationScope other) {
    if (isIndependent() || other.isIndependent()) {
      return equals(other);
    }
    return this instanceof OfCluster
        || other instanceof OfCluster
        || (stopsNode() && other.stopsNode())
        || equals(other);
  }

  private boolean stopsNode() {
    return this instanceof OfNode || this instanceof OfEachNode;
  }

  private boolean isIndependent() {
    return this instanceof OfCopies || this instanceof OfPower;
  }
}
