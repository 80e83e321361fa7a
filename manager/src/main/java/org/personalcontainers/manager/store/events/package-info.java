/** The event log: buffers events on every manager, and stores them in Raft on the leader. */
package org.personalcontainers.manager.store.events;
