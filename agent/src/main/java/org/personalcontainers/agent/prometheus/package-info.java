/**
 * Gives a Prometheus container its targets and its client certificate, and serves Docker's metrics.
 */
package org.personalcontainers.agent.prometheus;
