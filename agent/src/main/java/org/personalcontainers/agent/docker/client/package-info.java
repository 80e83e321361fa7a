/** The client for the Docker API. */
package org.personalcontainers.agent.docker.client;
