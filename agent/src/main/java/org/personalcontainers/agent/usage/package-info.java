/** Reads the resource usage of the node and its containers from /proc and /sys on request. */
package org.personalcontainers.agent.usage;
