/** Stores stack revisions and their files, and reports the status of stacks. */
package org.personalcontainers.manager.workload.stack;
