package org.personalcontainers.core.compose;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import org.personalcontainers.core.value.InvalidValueException;

/**
 * A basic auth user, as in a line of an htpasswd file.
 *
 * @param hash the password hash; the password itself is never stored
 */
public record BasicAuthLogin(String user, String hash) {
  private static final int MAX_USER_LENGTH = 64;

  /** Excludes comma and colon, which are the separators in Traefik's label. */
  private static final String USER = "[\\p{L}\\p{N}._@+-]+";

  /**
   * The hash formats that both htpasswd and Traefik support and that resist a simple dictionary
   * attack.
   */
  private static final String HASH =
      "\\$2[aby]?\\$[0-9]{2}\\$[./0-9A-Za-z]{53}|\\$apr1\\$[./0-9A-Za-z]{1,8}\\$[./0-9A-Za-z]{22}";

  public BasicAuthLogin {
    if (user.length() > MAX_USER_LENGTH || !user.matches(USER)) {
      throw new InvalidValueException(
          "invalid user name " + quoted(user),
          "use up to " + MAX_USER_LENGTH + " letters, digits or the characters . _ @ + -");
    }
    if (!isHash(hash)) {
      throw new InvalidValueException(
          "the password hash of user " + user + " is invalid or has an insecure format",
          "use a bcrypt hash starting with $2y$, as created by htpasswd -B");
    }
  }

  public static boolean isHash(String text) {
    return text.matches(HASH);
  }

  /** Parses an htpasswd line. Errors do not include the input, which could be a password. */
  public static BasicAuthLogin parse(String line) {
    int colon = line.indexOf(':');
    if (colon < 0) {
      throw new InvalidValueException("invalid htpasswd line", "use the format USER:HASH");
    }
    return new BasicAuthLogin(line.substring(0, colon), line.substring(colon + 1));
  }

  @Override
  public String toString() {
    return user + ":" + hash;
  }
}
