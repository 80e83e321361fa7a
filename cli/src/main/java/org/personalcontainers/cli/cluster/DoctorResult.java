package org.personalcontainers.cli.cluster;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.health.DiagnosticResult;
import org.personalcontainers.core.health.HealthReport;

/**
 * The result of {@code pcctl cluster doctor}, for JSON and YAML output.
 *
 * @param health empty if no manager reported it
 */
public record DoctorResult(List<DiagnosticResult> results, Optional<HealthReport> health) {}
