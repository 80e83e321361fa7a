package org.personalcontainers.lab.architecture.broken.core.volume;

import org.personalcontainers.lab.architecture.broken.core.status.StatusPart;

/** Violation: depends on a higher layer. */
public record VolumePart(StatusPart statusPart) {}
