/** Long-running operations, and the background jobs that agents run for them. */
package org.personalcontainers.core.operation;
