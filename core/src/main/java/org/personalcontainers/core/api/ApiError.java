package org.personalcontainers.core.api;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.spec.tree.FileProblem;

/**
 * The body of every response with status 400 or above.
 *
 * @param code the stable cause, for programs
 * @param message what failed, and where
 * @param remedy what to do or run instead
 * @param problems all errors in a submitted file, each with its remedy on a second line
 * @param conflict the revision that another client committed in the meantime
 * @param locations the problems that have a position in the submitted text
 */
public record ApiError(
    ErrorCode code,
    String message,
    String remedy,
    List<String> problems,
    Optional<Conflict> conflict,
    Optional<List<Location>> locations) {
  public ApiError {
    problems = List.copyOf(problems);
    locations = locations.filter(all -> !all.isEmpty()).map(List::copyOf);
  }

  public ApiError(
      ErrorCode code,
      String message,
      String remedy,
      List<String> problems,
      Optional<Conflict> conflict) {
    this(code, message, remedy, problems, conflict, Optional.empty());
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

  /** A problem at a position. Lines and columns count from 1. */
  public record Location(int line, int column, String message, Optional<String> hint) {
    public static Location of(FileProblem problem) {
      return new Location(
          problem.line(),
          problem.column(),
          (problem.path().isRoot() ? "" : problem.path() + ": ") + problem.message(),
          Optional.of(problem.remedy()).filter(remedy -> !remedy.isEmpty()));
    }
  }
}
