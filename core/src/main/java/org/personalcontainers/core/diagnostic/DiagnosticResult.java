package org.personalcontainers.core.diagnostic;

import java.util.Optional;
import org.personalcontainers.core.value.NodeName;

/**
 * One line of the checklist of {@code pcctl cluster doctor} or {@code selftest}.
 *
 * @param check a stable identifier, such as {@code ports} or {@code kernel-modules}
 * @param node the node that the result is about; empty for the whole cluster
 * @param remedy empty if the check passed
 */
public record DiagnosticResult(
    String check,
    Optional<NodeName> node,
    Outcome outcome,
    String message,
    Optional<String> remedy) {
  /** The outcome of a check. */
  public enum Outcome {
    PASSED,
    /** The check does not apply or could not run. The message says why. */
    SKIPPED,
    /** The cluster can run, with a limitation or a risk. */
    WARNING,
    /** The cluster does not work correctly, or a bootstrap would fail. */
    FAILED
  }
}
