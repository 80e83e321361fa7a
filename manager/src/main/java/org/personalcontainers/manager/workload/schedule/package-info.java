/** Runs the services that have a schedule. */
package org.personalcontainers.manager.workload.schedule;
