package org.personalcontainers.core.doctor;

import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.NodeName;

/** Creates the results of one check. The messages do not name the node, so they can be grouped. */
public record DiagnosticCheck(String name, Optional<NodeName> node) {
  public static DiagnosticCheck on(NodeName node, String name) {
    return new DiagnosticCheck(name, Optional.of(node));
  }

  public static DiagnosticCheck ofCluster(String name) {
    return new DiagnosticCheck(name, Optional.empty());
  }

  public DiagnosticResult passed(String message) {
    return new DiagnosticResult(
        name, node, DiagnosticResult.Outcome.PASSED, message, Optional.empty());
  }

  public DiagnosticResult skipped(String message) {
    return new DiagnosticResult(
        name, node, DiagnosticResult.Outcome.SKIPPED, message, Optional.empty());
  }

  public DiagnosticResult warning(String message, String remedy) {
    return new DiagnosticResult(
        name, node, DiagnosticResult.Outcome.WARNING, message, Optional.of(remedy));
  }

  public DiagnosticResult failed(String message, String remedy) {
    return new DiagnosticResult(
        name, node, DiagnosticResult.Outcome.FAILED, message, Optional.of(remedy));
  }

  /** Evaluates a known fact, and skips the check otherwise. */
  public <T> DiagnosticResult given(Fact<T> fact, Function<T, DiagnosticResult> evaluate) {
    return switch (fact) {
      case Fact.Known<T>(T value) -> evaluate.apply(value);
      case Fact.Unknown<T>(String reason) -> skipped("Unknown: " + reason + ".");
    };
  }
}
