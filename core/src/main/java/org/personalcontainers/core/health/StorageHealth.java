package org.personalcontainers.core.health;

/** The health of the bricks and volumes of a node. */
public record StorageHealth() {}
