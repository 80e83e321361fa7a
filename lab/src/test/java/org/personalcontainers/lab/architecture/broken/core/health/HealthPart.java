package org.personalcontainers.lab.architecture.broken.core.health;

/** The highest layer. */
public record HealthPart() {}
