/** Turns requests into new revisions: deploys, scales, stops and removes stacks. */
package org.personalcontainers.manager.workload.deploy;
