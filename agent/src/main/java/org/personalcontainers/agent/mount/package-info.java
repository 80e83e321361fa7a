/** Mounts volumes with systemd mount units. */
package org.personalcontainers.agent.mount;
