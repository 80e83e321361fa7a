/** The endpoints and messages for status, health, usage, events and alerts. */
package org.personalcontainers.core.api.monitoring;
