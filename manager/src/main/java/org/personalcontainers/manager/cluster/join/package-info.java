/** Cluster membership: bootstrap, join keys and node admission. */
package org.personalcontainers.manager.cluster.join;
