/** The node's files, kernel modules and systemd units. */
package org.personalcontainers.agent.system;
