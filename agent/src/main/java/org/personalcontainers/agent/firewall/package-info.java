/** The cluster's nftables rules, and the host's own firewall. */
package org.personalcontainers.agent.firewall;
