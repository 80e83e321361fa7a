/** The programs of background jobs. Each job runs as root in its own JVM and systemd unit. */
package org.personalcontainers.agent.background;
