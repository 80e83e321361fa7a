/** Builds the status of the cluster and its nodes, volumes and networks, including warnings. */
package org.personalcontainers.manager.monitoring.status;
