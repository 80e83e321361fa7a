/** Starts, cancels and shows long-running operations. */
package org.personalcontainers.manager.control.operation;
