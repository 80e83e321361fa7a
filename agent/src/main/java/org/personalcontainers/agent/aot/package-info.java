/** The training run that builds the agent's AOT cache when its package is installed. */
package org.personalcontainers.agent.aot;
