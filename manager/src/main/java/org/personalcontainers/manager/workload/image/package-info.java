/** Finds out what the images of a deployment declare, and which nodes must pull them. */
package org.personalcontainers.manager.workload.image;
