/** Deploys stacks from Git repositories. */
package org.personalcontainers.manager.workload.source;
