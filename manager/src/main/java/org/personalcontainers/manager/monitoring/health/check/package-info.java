/** What a health check reads, and where it reports its findings. */
package org.personalcontainers.manager.monitoring.health.check;
