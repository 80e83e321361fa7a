/** The node's addresses, macvlan interfaces and name resolution. */
package org.personalcontainers.agent.network;
