/** Measures the health of this node and of its connections to the other nodes. */
package org.personalcontainers.agent.health;
