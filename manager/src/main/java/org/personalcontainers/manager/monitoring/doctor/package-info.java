/** Runs {@code pcctl cluster doctor} on all nodes, and removes secrets from support files. */
package org.personalcontainers.manager.monitoring.doctor;
