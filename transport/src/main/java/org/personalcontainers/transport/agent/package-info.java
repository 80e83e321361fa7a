/** The declaration of the agent's API, and the routes that serve it. */
package org.personalcontainers.transport.agent;
