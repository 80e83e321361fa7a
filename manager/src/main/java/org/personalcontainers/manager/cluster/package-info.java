/**
 * Access to the cluster state, the observations and the other managers, and the errors that API
 * operations report.
 */
package org.personalcontainers.manager.cluster;
