package org.personalcontainers.core.plan;

import java.util.Optional;
import org.personalcontainers.core.operation.OperationProgress;
import org.personalcontainers.core.plan.DeferredChange.Reason;
import org.personalcontainers.core.step.Step;

/** Formats a plan as text. */
public final class PlanFormatter {
  private PlanFormatter() {}

  public static String format(DeferredChange waiting) {
    return message(waiting) + remedy(waiting.reason()).map("; "::concat).orElse("");
  }

  /** Returns the subject and the reason, without the remedy. */
  public static String message(DeferredChange waiting) {
    String nodeSuffix =
        waiting
            .node()
            .filter(node -> !waiting.subject().equals(PlanSubject.Kind.NODE.named(node)))
            .map(node -> " on " + node)
            .orElse("");
    String reason =
        waiting.subject().kind() == PlanSubject.Kind.OPERATION
                && waiting.reason()
                    instanceof Reason.InProgress(_, String phase, long done, long total)
            ? new OperationProgress(phase, done, total).text()
            : format(waiting.reason());
    return waiting.subject() + nodeSuffix + ": " + reason;
  }

  public static Optional<String> remedy(Reason reason) {
    return switch (reason) {
      case Reason.NeedsOperator(_, String remedy, _) -> Optional.of(remedy);
      case Reason.Advisory(_, String remedy) -> Optional.of("if this is not intended, " + remedy);
      default -> Optional.empty();
    };
  }

  private static String format(Reason reason) {
    return switch (reason) {
      case Reason.Unreachable(String detail) -> "unreachable: " + detail;
      case Reason.Unknown(String detail) -> "unknown: " + detail;
      case Reason.Prerequisite(String prerequisite) -> "waiting for " + prerequisite;
      case Reason.Queued(Step step) -> "queued after \"" + step.description() + "\"";
      case Reason.Busy(Step running) -> "waiting for \"" + running.description() + "\" to finish";
      case Reason.InProgress(var id, String phase, long done, long total) ->
          "operation " + id + ": " + new OperationProgress(phase, done, total).text();
      case Reason.Unsafe(var reasons) -> "currently unsafe: " + String.join("; ", reasons);
      case Reason.NeedsApproval(var approval, var step) ->
          "requires approval " + approval + ": \"" + step.description() + "\"";
      case Reason.NeedsOperator(String problem, _, _) -> problem;
      case Reason.Advisory(String problem, _) -> problem;
      case Reason.Unmanaged unmanaged -> "not in cluster.yml; left unchanged";
    };
  }
}
