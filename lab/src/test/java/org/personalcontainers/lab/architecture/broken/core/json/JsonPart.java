package org.personalcontainers.lab.architecture.broken.core.json;

import org.personalcontainers.lab.architecture.broken.core.plan.PlanPart;

/** Violation: depends on a higher layer. */
public record JsonPart(PlanPart planPart) {}
