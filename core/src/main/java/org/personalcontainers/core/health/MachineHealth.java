package org.personalcontainers.core.health;

/** The health of the disks, memory and hardware of a node. */
public record MachineHealth() {}
