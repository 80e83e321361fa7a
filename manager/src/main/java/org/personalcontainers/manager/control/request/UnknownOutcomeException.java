package org.personalcontainers.manager.control.request;

/**
 * Thrown if a change may or may not have been committed. The hint for the user depends on the
 * endpoint.
 */
public final class UnknownOutcomeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnknownOutcomeException(String reason) {
    super("the change may or may not have been saved: " + reason);
  }
}
