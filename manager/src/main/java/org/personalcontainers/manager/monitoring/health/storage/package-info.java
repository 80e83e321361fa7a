/** The health checks of volumes, shares and backups. */
package org.personalcontainers.manager.monitoring.health.storage;
