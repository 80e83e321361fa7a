/** The deployment checks, which compare a revision with the cluster and the other stacks. */
package org.personalcontainers.manager.workload.check;
