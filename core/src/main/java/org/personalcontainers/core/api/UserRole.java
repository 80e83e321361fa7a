package org.personalcontainers.core.api;

import java.util.Locale;

/** What a user is allowed to do. Each role includes the roles before it. */
public enum UserRole {
  /** Opens the apps that an admin has chosen, and manages their own login. */
  GUEST,

  /** Reads everything that cannot reveal a secret. */
  VIEWER,
  /** Manages their own stacks, apps and secrets. */
  DEPLOYER,
  /** Manages cluster.yml, nodes, approvals, join keys and users. */
  ADMIN;

  /** Returns the lower-case name for use in messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether this role is allowed to do everything that the other role is. */
  public boolean includes(UserRole other) {
    return compareTo(other) >= 0;
  }
}
