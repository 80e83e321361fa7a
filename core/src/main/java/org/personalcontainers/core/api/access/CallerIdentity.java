package org.personalcontainers.core.api.access;

import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.value.StoredDefault;

/**
 * The client of a request, as the manager has authenticated it.
 *
 * @param origin the client's IP address, or "local" for the Unix socket
 * @param hasPassword whether the client is a user who has a password
 * @param currentPasswordRequired whether the client must give its current password to set a new one
 */
public record CallerIdentity(
    String name,
    UserRole role,
    String origin,
    Method method,
    boolean hasPassword,
    boolean currentPasswordRequired,
    @StoredDefault("false") boolean hasTotp) {
  /** How a client has authenticated. */
  public enum Method {
    /** The client has sent no credentials. */
    NONE,
    /** Root or a member of the pcctl group, on the Unix socket. */
    LOCAL,
    /** A user certificate. */
    CERTIFICATE,
    /** An API token. */
    TOKEN,
    /** The token or cookie of a login with a password or a link. */
    SESSION,
    /** A manager certificate. */
    MANAGER
  }
}
