package org.personalcontainers.core.api.cluster;

/**
 * The result of recovering a manager whose disk is older than the state that its nodes have seen.
 *
 * @param revision the spec revision that the manager continues from
 * @param highestSeenRevision the highest revision that any node has seen; the revisions in between
 *     are lost
 */
public record RecoveryResult(long revision, long highestSeenRevision) {}
