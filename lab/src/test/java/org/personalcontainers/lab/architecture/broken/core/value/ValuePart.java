package org.personalcontainers.lab.architecture.broken.core.value;

import org.personalcontainers.lab.architecture.broken.core.status.StatusPart;

/** Violation: depends on a higher layer. */
public record ValuePart(StatusPart statusPart) {}
