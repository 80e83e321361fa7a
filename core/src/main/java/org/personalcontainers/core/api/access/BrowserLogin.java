package org.personalcontainers.core.api.access;

import java.time.Instant;
import java.util.Optional;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;

/**
 * A login to the web UI: either a name and a password, or a code.
 *
 * @param code the code of a login link
 */
public record BrowserLogin(
    Optional<UserName> name,
    Optional<String> password,
    Optional<String> code,
    Optional<String> totp) {
  @Override
  public String toString() {
    return "BrowserLogin[" + name + "]";
  }

  /**
   * A request for a login link.
   *
   * @param user defaults to the client's user
   */
  public record LinkRequest(Optional<UserName> user) {}

  /**
   * A new login link. Its URL is {@code https://HOST/login#code=CODE}, for any manager.
   *
   * @param code valid for one login; empty for a dry run
   * @param ca the cluster CA certificate, in PEM
   * @param ingressUrl the URL of the web UI on the ingress, without a path, if ingress.ui is on
   */
  public record Link(
      UserName user,
      UserRole role,
      String code,
      Instant expiresAt,
      String ca,
      Optional<String> ingressUrl) {
    @Override
    public String toString() {
      return "Link[" + user + "]";
    }
  }
}
