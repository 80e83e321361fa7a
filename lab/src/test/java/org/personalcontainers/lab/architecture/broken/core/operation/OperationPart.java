package org.personalcontainers.lab.architecture.broken.core.operation;

import org.personalcontainers.lab.architecture.broken.core.status.StatusPart;

/** Violation: depends on a higher layer. */
public record OperationPart(StatusPart statusPart) {}
