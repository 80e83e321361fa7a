package org.personalcontainers.lab.architecture.broken.core.port;

import org.personalcontainers.lab.architecture.broken.core.check.CheckPart;

/** Violation: depends on another top package. */
public record PortPart(CheckPart checkPart) {}
