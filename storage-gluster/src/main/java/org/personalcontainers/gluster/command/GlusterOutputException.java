package org.personalcontainers.gluster.command;

/** Thrown when the output of the gluster CLI is malformed or unexpected. */
public final class GlusterOutputException extends RuntimeException {
  public GlusterOutputException(String message) {
    super(message);
  }

  public GlusterOutputException(String message, Throwable cause) {
    super(message, cause);
  }
}
