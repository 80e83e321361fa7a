/** The version of this process, and child processes with a timeout and bounded output. */
package org.personalcontainers.core.process;
