package org.personalcontainers.manager.workload.check;

import java.util.List;
import org.personalcontainers.manager.control.request.ApiException;

/**
 * Looks for one kind of problem in a deployment. A check implements one or both methods, and is
 * listed in {@link DeploymentChecks}. Each method returns warnings for the plan, or refuses the
 * deployment by throwing an {@link ApiException}. The revision is authorized before both.
 */
interface DeploymentCheck {
  /**
   * Checks every revision that is about to run, including a rollback, a restart and a restore. A
   * refusal blocks those too, so refuse only what cannot run. This runs again on the reconciler
   * thread when the revision is committed, and must do no I/O.
   */
  default List<String> checkRevision(DeploymentInput input) {
    return List.of();
  }

  /**
   * Checks a compose file that a user or a Git source has submitted. This runs once, and can ask
   * the agents.
   */
  default List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    return List.of();
  }
}
