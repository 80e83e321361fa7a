/** Group membership, requests and broadcasts between managers, over JGroups. */
package org.personalcontainers.manager.cluster.peer.jgroups;
