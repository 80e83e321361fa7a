package org.personalcontainers.core.api;

/**
 * The client of a request, as the manager has authenticated it.
 *
 * @param origin the client's IP address, or "local" for the Unix socket
 */
public record CallerIdentity(String name, UserRole role, String origin, Method method) {
  /** How a client has authenticated. */
  public enum Method {
    /** The client has sent no credentials. */
    NONE,
    /** Root or a member of the pcctl group, on the Unix socket. */
    LOCAL,
    /** A user certificate. */
    CERTIFICATE,
    /** A bearer token. */
    TOKEN,
    /** A manager certificate. */
    MANAGER
  }
}
