/** Evaluates the health checks and tracks their findings. */
package org.personalcontainers.manager.monitoring.health;
