package org.personalcontainers.transport.http;

import java.io.IOException;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;

/** An error response of the agent's API. A handler throws it, and the client receives it. */
public final class AgentErrorException extends IOException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_LENGTH = 400;

  private final transient ApiError error;

  public AgentErrorException(ErrorCode code, String message) {
    this(ApiError.of(code, message, ""));
  }

  public AgentErrorException(ApiError error) {
    super(describe(error));
    this.error = error;
  }

  /** Returns one line of limited length, because users see it in a table. */
  private static String describe(ApiError error) {
    String text =
        error.remedy().isEmpty()
            ? "the agent returned status " + error.code().status() + ": " + error.message()
            : error.message() + "; " + error.remedy();
    String line = String.join(" ", text.lines().map(String::strip).toList());
    return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH) + " ...";
  }

  public ApiError error() {
    return error;
  }
}
