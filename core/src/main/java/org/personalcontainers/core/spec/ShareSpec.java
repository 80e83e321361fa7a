package org.personalcontainers.core.spec;

import java.util.Optional;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareUrl;

/**
 * A NAS share that every node mounts.
 *
 * @param options the kernel's mount options, which override the defaults
 */
public record ShareSpec(
    ShareUrl url, Optional<String> user, Optional<SecretName> password, Optional<String> options) {
  public ShareSpec {
    if (user.isPresent() != password.isPresent() || (user.isPresent() && !url.isSmb())) {
      throw new InvalidValueException(
          url.isSmb() ? "the user or the password is missing" : "NFS has no user or password",
          "give both for an SMB account, and neither for an SMB guest or for NFS");
    }
    if (!user.orElse("guest").matches("[^\\p{Cc},]{1,100}")) {
      throw new InvalidValueException(
          "invalid user name", "use 1 to 100 characters without commas");
    }
    if (!options.orElse("rw").matches("(?!(.*,)?pass)[\\w.,:=-]{1,200}")) {
      throw new InvalidValueException(
          "invalid mount options", "use a list such as uid=33,gid=33, without a password");
    }
  }
}
