package org.personalcontainers.transport.join;

import java.util.Optional;

/**
 * The second and all later messages on a join connection. The server responds with a {@link
 * JoinDecision}, possibly after a delay. The hello is repeated, because the server stores nothing
 * about unauthenticated clients.
 *
 * @param observation the agent's observation, encoded by {@link
 *     org.personalcontainers.core.json.AgentMessageCodec}, so that a plan can be previewed before
 *     any node is admitted
 * @param claimResponse the response to the claim in the previous decision
 */
public record JoinPoll(
    JoinHello hello,
    JoinProof proof,
    Optional<String> observation,
    Optional<BootstrapClaimResponse> claimResponse) {}
