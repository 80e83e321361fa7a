package org.personalcontainers.core.api.workload;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The user who owns each stack name. A deployer can use only their own stacks. All other stacks
 * belong to the admins. An entry outlives its stack, as the stack's data does.
 */
public record StackOwners(SortedMap<StackName, UserName> owners) {
  public StackOwners {
    owners = SortedCopies.copy(owners);
  }

  public Optional<UserName> of(StackName stack) {
    return Optional.ofNullable(owners.get(stack));
  }

  /**
   * A request to change the owner of a stack.
   *
   * @param owner empty to give the stack to the admins
   */
  public record Change(Optional<UserName> owner) {}
}
