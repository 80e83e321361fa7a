package org.personalcontainers.transport.join;

import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.value.ClusterName;

/**
 * The first message of the join protocol. The server responds with a {@link JoinChallenge}, whether
 * or not it has the key.
 */
public record JoinHello(ClusterName cluster, JoinKeyId key, JoiningNode node, Nonce nonce) {}
