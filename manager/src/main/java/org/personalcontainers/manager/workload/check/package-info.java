/** Checks a new revision against the cluster and the other stacks. */
package org.personalcontainers.manager.workload.check;
