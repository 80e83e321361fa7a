package org.personalcontainers.manager.access;

import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;

/** A request that failed authentication, authorization or a rule for users and tokens. */
public final class UserRequestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ApiError error;

  public UserRequestException(ErrorCode code, String message, String remedy) {
    this(ApiError.of(code, message, remedy));
  }

  public UserRequestException(ApiError error) {
    super(error.message());
    this.error = error;
  }

  static UserRequestException unauthenticated(String message) {
    return new UserRequestException(
        ErrorCode.UNAUTHENTICATED,
        message,
        "ask an admin for a token (pcctl token create) or an enrollment code (pcctl user add, or"
            + " pcctl user enroll); to use the code, run: pcctl context add");
  }

  public ApiError error() {
    return error;
  }
}
