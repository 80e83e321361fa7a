/** Runs child processes with a timeout and bounded output. */
package org.personalcontainers.core.process;
