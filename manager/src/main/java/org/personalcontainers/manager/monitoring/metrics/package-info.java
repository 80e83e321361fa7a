/** The manager's Prometheus metrics. */
package org.personalcontainers.manager.monitoring.metrics;
