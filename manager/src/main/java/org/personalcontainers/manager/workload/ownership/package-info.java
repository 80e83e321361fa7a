/** Decides which stacks, secrets, host names and directories a deployer can use. */
package org.personalcontainers.manager.workload.ownership;
