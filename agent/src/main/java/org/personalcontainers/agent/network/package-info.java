/** The node's addresses, connections, macvlan interfaces and name resolution. */
package org.personalcontainers.agent.network;
