package org.personalcontainers.transport.agent;

import java.util.Optional;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.value.NodeName;

/**
 * Identifies an agent.
 *
 * @param instanceId a random ID generated at startup, used to detect a node that was cloned from
 *     this node's disk
 * @param fence the highest fence that the agent has received
 * @param problem the reason why the agent rejects all steps, if it does
 */
public record AgentInfo(
    NodeName node,
    String version,
    String instanceId,
    Optional<Fence> fence,
    Optional<String> problem) {}
