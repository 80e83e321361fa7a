/** Deploys, observes and removes stacks. */
package org.personalcontainers.agent.docker.stack;
