package org.personalcontainers.core.api;

import java.util.List;
import java.util.Optional;

/**
 * The body of every response with status 400 or above.
 *
 * @param code the stable cause, for programs
 * @param message what failed, and where
 * @param remedy what to do or run instead
 * @param problems all errors in a submitted file, one line each
 * @param conflict the revision that another client committed in the meantime
 */
public record ApiError(
    ErrorCode code,
    String message,
    String remedy,
    List<String> problems,
    Optional<Conflict> conflict) {
  public ApiError {
    problems = List.copyOf(problems);
  }

  public static ApiError of(ErrorCode code, String message, String remedy) {
    return new ApiError(code, message, remedy, List.of(), Optional.empty());
  }

  /**
   * A revision that was committed before the request arrived.
   *
   * @param diff its line diff
   */
  public record Conflict(long revision, String by, String diff) {}
}
