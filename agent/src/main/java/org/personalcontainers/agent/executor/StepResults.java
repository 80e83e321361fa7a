package org.personalcontainers.agent.executor;

import java.util.function.Function;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.step.StepResult;

/** Maps facts and daemon results to step results. */
final class StepResults {
  private StepResults() {}

  static StepResult done() {
    return new StepResult.Done();
  }

  static StepResult stale(String reason) {
    return new StepResult.Stale(reason);
  }

  static StepResult retry(String problem) {
    return new StepResult.Retry(problem);
  }

  /**
   * Runs the action if the fact is known. Otherwise returns Retry, because the fact may be known in
   * the next reconcile pass.
   */
  static <T> StepResult ifKnown(Fact<T> fact, Function<T, StepResult> action) {
    return switch (fact) {
      case Fact.Known<T>(T value) -> action.apply(value);
      case Fact.Unknown<T>(String reason) -> retry("cannot read the current state: " + reason);
    };
  }

  /**
   * Maps a rejection to Retry. Use this when the rejection depends on other nodes and may not
   * recur.
   */
  static StepResult from(DaemonResult result) {
    return switch (result) {
      case DaemonResult.Rejected(String reason) -> retry(reason);
      case DaemonResult.Done done -> done();
      case DaemonResult.Busy(String reason) -> retry(reason);
      case DaemonResult.Outdated(String reason) -> stale(reason);
      case DaemonResult.Indeterminate(String reason) ->
          retry("outcome unknown, will check again: " + reason);
    };
  }

  /**
   * Maps a rejection to a result that requires manual action. Use this when the cause is on this
   * node and only the operator can fix it.
   */
  static StepResult from(DaemonResult result, String remedy) {
    return result instanceof DaemonResult.Rejected(String reason)
        ? new StepResult.Blocked(reason, remedy)
        : from(result);
  }
}
