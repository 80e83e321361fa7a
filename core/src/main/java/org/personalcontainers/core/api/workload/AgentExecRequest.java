package org.personalcontainers.core.api.workload;

import org.personalcontainers.core.value.StackName;

/**
 * A manager's request to an agent to run a command in one of its containers.
 *
 * @param session the ID that input requests refer to
 * @param stack the stack that the container must belong to
 * @param container the container's ID
 */
public record AgentExecRequest(
    String session, StackName stack, String container, ExecRequest.Command command) {
  public AgentExecRequest {
    if (!container.matches("[0-9a-f]{12,64}")) {
      throw new IllegalArgumentException("the container ID is not hexadecimal");
    }
  }
}
