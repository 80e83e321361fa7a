package org.personalcontainers.core.doctor;

import java.util.List;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.value.NodeName;

/**
 * The checklist of {@code pcctl cluster doctor}.
 *
 * @param nodes the nodes whose agents ran the checks
 */
public record DiagnosticReport(List<NodeName> nodes, List<DiagnosticResult> results) {
  public DiagnosticReport {
    nodes = List.copyOf(nodes);
    results = List.copyOf(results);
  }
}
