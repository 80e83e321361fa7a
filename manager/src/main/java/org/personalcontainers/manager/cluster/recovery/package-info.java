/** Diagnoses a cluster that has lost its quorum or its Raft logs, and rebuilds its store. */
package org.personalcontainers.manager.cluster.recovery;
