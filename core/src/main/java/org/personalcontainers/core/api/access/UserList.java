package org.personalcontainers.core.api.access;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;

/** The users of the cluster, sorted by name. */
public record UserList(List<User> users) {
  public UserList {
    users = List.copyOf(users);
  }

  /**
   * A user and the number of its valid credentials.
   *
   * @param role empty if the stored user cannot be read; such a user can only be removed
   */
  public record User(
      UserName name,
      Optional<UserRole> role,
      int certificates,
      int tokens,
      boolean hasPassword,
      @StoredDefault("false") boolean hasTotp,
      @StoredDefault("[]") List<StackName> apps) {}

  /** Changes the apps behind the cluster's login that a user can open. */
  public record AppsChange(List<StackName> add, List<StackName> remove) {}

  /**
   * A new user.
   *
   * @param purpose what the first certificate is for
   */
  public record AddRequest(UserRole role, Enrollment.Purpose purpose) {}

  /** A user's new role. */
  public record RoleChange(UserRole role) {}

  /**
   * A user's new password.
   *
   * @param currentPassword required with an API token, and for a user's own password in a session
   *     that was started with a password
   */
  public record PasswordChange(String password, Optional<String> currentPassword) {
    @Override
    public String toString() {
      return "PasswordChange[***]";
    }
  }

  /**
   * Turns on one-time codes for logins with a password.
   *
   * @param secret 32 random base32 digits, which the client generates
   * @param code a current code, which shows that the user's app has the secret
   */
  public record TotpSetup(String secret, String code) {
    public static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    @Override
    public String toString() {
      return "TotpSetup[***]";
    }
  }
}
