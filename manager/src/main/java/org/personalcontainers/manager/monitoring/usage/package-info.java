/** Measures the resource usage of nodes and services, and stores its history in memory. */
package org.personalcontainers.manager.monitoring.usage;
