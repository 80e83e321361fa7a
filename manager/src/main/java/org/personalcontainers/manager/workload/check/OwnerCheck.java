package org.personalcontainers.manager.workload.check;

import java.util.List;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.manager.workload.ownership.StackOwnership;

/** Warns an admin who deploys a stack that belongs to a deployer. */
final class OwnerCheck implements DeploymentCheck {
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    return StackOwnership.read(input.repository().documents())
        .of(input.name())
        .filter(_ -> file.caller().role() == UserRole.ADMIN)
        .map(owner -> "the stack belongs to user " + owner + ", who can read its data and secrets")
        .stream()
        .toList();
  }
}
