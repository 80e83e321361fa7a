/** Looks up images in registries. */
package org.personalcontainers.agent.docker.registry;
