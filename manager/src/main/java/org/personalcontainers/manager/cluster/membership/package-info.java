/**
 * Adds and removes managers. The leader invites them to the Raft group, and each keeps its own key.
 */
package org.personalcontainers.manager.cluster.membership;
