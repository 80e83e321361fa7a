package org.personalcontainers.core.api;

import java.util.Arrays;

/** The stable cause of an {@link ApiError}. The first code of each status is its general one. */
public enum ErrorCode {
  /** The request, a parameter or the body is malformed. */
  BAD_REQUEST(400),
  /** The credentials are missing, invalid or revoked. */
  UNAUTHENTICATED(401),
  /** The password is correct, but the one-time code is missing or wrong. */
  TOTP_REQUIRED(401),
  FORBIDDEN(403),
  /** The resource does not exist. */
  NOT_FOUND(404),
  /** The server has no endpoint with this path. */
  UNKNOWN_ENDPOINT(404),
  METHOD_NOT_ALLOWED(405),
  REQUEST_TIMEOUT(408),
  /** The current state of the cluster does not allow the request. */
  CONFLICT(409),
  /** Another client has changed cluster.yml since the revision that the request is based on. */
  REVISION_CONFLICT(409),
  TOO_LARGE(413),
  /** This manager is not part of a cluster. Another manager may be able to serve the request. */
  NO_CLUSTER(421),
  /** The request is well-formed, but its content is not acceptable. */
  UNPROCESSABLE(422),
  INVALID_SPEC(422),
  INVALID_STACK(422),
  /** An update names an image that neither its registry nor any node has. */
  IMAGE_NOT_FOUND(422),
  RATE_LIMITED(429),
  HEADERS_TOO_LARGE(431),
  INTERNAL(500),
  /** A temporary failure. Nothing was changed. */
  UNAVAILABLE(503),
  /** The backup repository is still being read. Nothing was changed; repeat the request. */
  IN_PROGRESS(503),
  /** No leader is ready to serve the request. Nothing was changed, so a retry is safe. */
  NO_LEADER(503),
  /** The request may or may not have been applied. */
  UNKNOWN_OUTCOME(503);

  private final int status;

  ErrorCode(int status) {
    this.status = status;
  }

  /** Returns the HTTP status of a response with this code. */
  public int status() {
    return status;
  }

  /** Returns the general code for an HTTP error status. */
  public static ErrorCode ofStatus(int status) {
    return Arrays.stream(values())
        .filter(code -> code.status == status)
        .findFirst()
        .orElse(status < 500 ? BAD_REQUEST : INTERNAL);
  }
}
