/** Lists, reads, writes and deletes the files in the mounts of stacks. */
package org.personalcontainers.agent.files;
