/** Rolling reboots and upgrades, the maintenance window, rebalancing and image pruning. */
package org.personalcontainers.manager.cluster.maintenance;
