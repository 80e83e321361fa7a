/** Notifications about health findings: ntfy, email, webhooks and the heartbeat. */
package org.personalcontainers.manager.monitoring.alerts;
