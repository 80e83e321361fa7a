/** The leader's HTTPS clients for the agents. Each agent is authenticated by its certificate. */
package org.personalcontainers.manager.control.agents;
