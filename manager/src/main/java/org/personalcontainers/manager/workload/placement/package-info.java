/** Decides where the volumes and other mounts of a deployment are stored. */
package org.personalcontainers.manager.workload.placement;
