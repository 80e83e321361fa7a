/** The endpoints and messages for bootstrap, nodes, networks, maintenance and recovery. */
package org.personalcontainers.core.api.cluster;
