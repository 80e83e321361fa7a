/** Observes and changes the swarm's membership, settings and networks. */
package org.personalcontainers.agent.docker.swarm;
