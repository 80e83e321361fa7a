package org.personalcontainers.core.health;

/** The health of the connections from a node to the other nodes. */
public record NetworkHealth() {}
