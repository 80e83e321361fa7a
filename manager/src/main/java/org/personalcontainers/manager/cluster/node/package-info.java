/** Checks whether a node can be drained or removed. */
package org.personalcontainers.manager.cluster.node;
