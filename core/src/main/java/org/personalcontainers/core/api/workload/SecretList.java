package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/** The cluster secrets, without their values. */
public record SecretList(List<Secret> secrets) {
  public SecretList {
    secrets = List.copyOf(secrets);
  }

  /**
   * One secret.
   *
   * @param value empty if the secret cannot be read; it can then only be set again or removed
   * @param stacks the stacks that use it
   */
  public record Secret(SecretName name, Optional<Version> value, List<StackName> stacks) {
    public Secret {
      stacks = List.copyOf(stacks);
    }
  }

  /**
   * The metadata of a secret's current value.
   *
   * @param at when it was set
   * @param number how many values the secret has had
   */
  public record Version(Instant at, String by, int number) {}
}
