/** Registry logins, and the requests that the leader sends to registries. */
package org.personalcontainers.manager.workload.registry;
