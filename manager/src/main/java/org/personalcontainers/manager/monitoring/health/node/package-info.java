/** The health checks of machines, their network, the managers and the swarm. */
package org.personalcontainers.manager.monitoring.health.node;
