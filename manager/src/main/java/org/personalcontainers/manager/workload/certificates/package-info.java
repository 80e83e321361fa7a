/**
 * Determines the required certificates, orders them and stores them. The leader orders
 * certificates, and agents install them through planned steps.
 */
package org.personalcontainers.manager.workload.certificates;
