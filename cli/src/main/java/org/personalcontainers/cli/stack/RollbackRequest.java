package org.personalcontainers.cli.stack;

import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.UnreachableRetry;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.DeployStackResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.spec.StackName;

/** Rolls a stack back to its previous revision, and retries during a leader election. */
record RollbackRequest(ApiClient client, CliConsole console, StackName name) {

  /**
   * Sends the rollback. Throws if there is no previous revision. A revision that another user
   * deployed in the meantime is not rolled back.
   *
   * @param content the revision to roll back from
   */
  DeployStackResult send(ContentHash content) {
    ApiCall<?, DeployStackResult> request =
        ApiEndpoints.ROLLBACK_STACK
            .with(ApiParameters.STACK, name)
            .with(ApiParameters.FROM_CONTENT, content);
    DeployStackResult previous = post(request.dryRun());
    try {
      return post(request);
    } catch (CliException rejected) {
      if (isDesired(previous.content())) {
        return previous;
      }
      throw rejected;
    }
  }

  private DeployStackResult post(ApiCall<?, DeployStackResult> request) {
    return UnreachableRetry.call(console, () -> client.send(request));
  }

  /**
   * If the request was retried, the first attempt may have succeeded and only its response was
   * lost.
   */
  private boolean isDesired(ContentHash content) {
    return client
        .send(ApiEndpoints.LIST_STACKS.with(ApiParameters.LEADER_ONLY, true))
        .stacks()
        .stream()
        .filter(stack -> stack.name().equals(name))
        .flatMap(stack -> stack.source().stream())
        .anyMatch(source -> source.content().equals(content));
  }
}
