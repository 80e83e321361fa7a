package org.personalcontainers.manager.cluster.membership;

import java.io.IOException;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.step.Fence;

/** Reaches the managers of other nodes through their agents, which start and stop them. */
public interface ManagerClient extends AutoCloseable {
  /**
   * Sends a command, starting the manager if necessary. Blocks, with a timeout. After an exception,
   * it is unknown whether the command arrived. The agent rejects a superseded leader.
   */
  ManagerStatus send(NodeSpec node, Fence fence, MemberCommand command) throws IOException;

  /** Stops and disables the manager, and leaves its data on disk. Idempotent. */
  void stop(NodeSpec node, Fence fence) throws IOException;

  /** Aborts the requests in flight. */
  @Override
  default void close() {}
}
