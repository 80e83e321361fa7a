/** Runs restic, and dumps and loads databases. */
package org.personalcontainers.agent.backup;
