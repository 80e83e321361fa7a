package org.personalcontainers.lab.architecture.broken.core.process;

import org.personalcontainers.lab.architecture.broken.core.check.CheckPart;

/** Violation: depends on another top package. */
public record ProcessPart(CheckPart checkPart) {}
