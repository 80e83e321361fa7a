package org.personalcontainers.lab.architecture.broken.core.plan;

import org.personalcontainers.lab.architecture.broken.core.health.HealthPart;

/** Violation: depends on a higher layer. */
public record HealthDependent(HealthPart healthPart) {}
