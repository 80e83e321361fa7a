/** Authorizes exec sessions and relays them to the agents. */
package org.personalcontainers.manager.workload.exec;
