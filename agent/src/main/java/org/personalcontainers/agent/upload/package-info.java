/** Writes the uploaded content of bind mounts to the cluster volume. */
package org.personalcontainers.agent.upload;
