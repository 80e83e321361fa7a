package org.personalcontainers.core.api.workload;

import java.util.List;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/**
 * The result of setting a secret.
 *
 * @param stacks the stacks whose services are updated to the new value
 * @param deferred the other stacks that use it: they are stopped, or swarm rolled back their last
 *     deployment
 */
public record SetSecretResult(
    SecretName secret,
    ApplySpecResult.Outcome outcome,
    List<UpdatedStack> stacks,
    List<StackName> deferred) {
  public SetSecretResult {
    stacks = List.copyOf(stacks);
    deferred = List.copyOf(deferred);
  }

  /**
   * A stack that is updated to the new value.
   *
   * @param content the hash of the whole stack, which identifies this deployment
   */
  public record UpdatedStack(StackName stack, ContentHash content, List<ServiceName> services) {
    public UpdatedStack {
      services = List.copyOf(services);
    }
  }
}
