/** The health checks of stacks, images, certificates and the ingress. */
package org.personalcontainers.manager.monitoring.health.workload;
