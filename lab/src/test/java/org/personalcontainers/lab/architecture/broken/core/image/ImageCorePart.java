package org.personalcontainers.lab.architecture.broken.core.image;

import org.personalcontainers.lab.architecture.broken.core.status.StatusPart;

/** Violation: depends on a higher layer. */
public record ImageCorePart(StatusPart statusPart) {}
