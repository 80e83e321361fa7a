/** Gives clients access to the files in the mounts of stacks. */
package org.personalcontainers.manager.workload.files;
