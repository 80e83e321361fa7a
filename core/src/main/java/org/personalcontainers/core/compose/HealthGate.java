package org.personalcontainers.core.compose;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of the health check that the leader runs after each deployment of a stack.
 *
 * @param fallback the last revision that passed; the leader rolls back to it if a pending
 *     deployment fails
 * @param problems why the deployment failed, or warnings if it passed
 * @param rollback present if the leader made this deployment to undo a failed one
 */
public record HealthGate(
    Status status,
    Optional<Integer> fallback,
    List<Problem> problems,
    Optional<Rollback> rollback) {
  public HealthGate {
    problems = List.copyOf(problems);
  }

  /** The result of the check. */
  public enum Status {
    /** The leader is watching the deployment. */
    PENDING,
    /** The deployment was healthy. It is never rolled back automatically. */
    PASSED,
    /** The deployment is unhealthy and is not rolled back. It passes if it recovers. */
    FAILED
  }

  /** The check that found a problem. */
  public enum Cause {
    /** Docker rejected the stack. */
    DEPLOY_REJECTED,
    /** Swarm rolled back or paused the update of a service. */
    UPDATE_FAILED,
    /** The tasks of a service do not start or do not stay up. */
    TASKS_FAILED,
    /** A request through the ingress failed. */
    REQUEST_FAILED,
    /** The request could not be sent, because no ingress node has a route to the service. */
    NOT_CHECKED,
    /** The last revision that passed can no longer be deployed. */
    ROLLBACK_IMPOSSIBLE
  }

  /**
   * One finding of the check.
   *
   * @param service empty if the problem concerns the whole stack
   */
  public record Problem(Cause cause, Optional<ServiceName> service, String message) {
    /** Returns the message with the name of the service. */
    public String describe() {
      return service.map(name -> name + ": ").orElse("") + message;
    }

    public static String describe(List<Problem> problems) {
      return problems.stream().map(Problem::describe).collect(Collectors.joining("; "));
    }
  }

  /**
   * An automatic rollback.
   *
   * @param content the hash of the deployment that failed
   * @param from the revision that failed
   * @param to the revision that was restored
   */
  public record Rollback(ContentHash content, int from, int to, List<Problem> problems) {
    public Rollback {
      problems = List.copyOf(problems);
    }
  }

  /** Returns the gate of a new deployment. */
  public static HealthGate pending(Optional<Integer> fallback) {
    return new HealthGate(Status.PENDING, fallback, List.of(), Optional.empty());
  }

  /** Returns the gate of a restored revision. It has no fallback, so it is never rolled back. */
  public static HealthGate restoring(Rollback rollback) {
    return new HealthGate(Status.PENDING, Optional.empty(), List.of(), Optional.of(rollback));
  }

  public HealthGate passed(List<Problem> warnings) {
    return new HealthGate(Status.PASSED, Optional.empty(), warnings, rollback);
  }

  public HealthGate failed(List<Problem> reasons) {
    return new HealthGate(Status.FAILED, fallback, reasons, rollback);
  }
}
