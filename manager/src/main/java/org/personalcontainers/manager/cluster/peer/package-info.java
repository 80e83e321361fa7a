/** The messages that managers exchange in their peer group, and the state that each caches. */
package org.personalcontainers.manager.cluster.peer;
