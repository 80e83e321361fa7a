/** Sets and removes secrets, and updates the stacks that use them. */
package org.personalcontainers.manager.workload.secret;
