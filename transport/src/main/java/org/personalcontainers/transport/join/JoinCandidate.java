package org.personalcontainers.transport.join;

import java.time.Duration;
import java.util.Optional;

/**
 * A node that has proved its key to this join server and is waiting there.
 *
 * @param since the time since its first request
 * @param observation its agent's observation, encoded by {@link
 *     org.personalcontainers.core.json.AgentMessageCodec}
 */
public record JoinCandidate(
    JoiningNode node, NodePublicKey key, Duration since, Optional<String> observation) {}
