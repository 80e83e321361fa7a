package org.personalcontainers.lab.architecture.broken.core.plan;

import org.personalcontainers.lab.architecture.broken.core.api.ApiPart;
import org.personalcontainers.lab.architecture.broken.core.check.CheckPart;
import org.personalcontainers.lab.architecture.broken.core.port.PortPart;
import org.personalcontainers.lab.architecture.broken.core.process.ProcessPart;

/** Violation: depends on a higher layer. */
public record PlanPart(
    CheckPart checkPart, PortPart portPart, ApiPart apiPart, ProcessPart processPart) {}
