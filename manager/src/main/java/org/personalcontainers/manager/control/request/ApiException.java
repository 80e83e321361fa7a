package org.personalcontainers.manager.control.request;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UnknownOutcomeHint;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.manager.control.reconciler.CommitResult;
import org.personalcontainers.transport.http.ServerResponse;

/** A failed request, with the HTTP status and the error body of the response. */
public final class ApiException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final JsonCodec<ApiError> CODEC = JsonCodec.of(ApiError.class);

  private final transient ApiError error;

  public ApiException(ErrorCode code, String message, String remedy) {
    this(ApiError.of(code, message, remedy));
  }

  public ApiException(ApiError error) {
    super(error.message());

    this.error = error;
  }

  public static ApiException badRequest(String message, String remedy) {
    return new ApiException(ErrorCode.BAD_REQUEST, message, remedy);
  }

  public static ApiException forbidden(String message, String remedy) {
    return new ApiException(ErrorCode.FORBIDDEN, message, remedy);
  }

  public static ApiException notFound(String message, String remedy) {
    return new ApiException(ErrorCode.NOT_FOUND, message, remedy);
  }

  public static ApiException conflict(String message, String remedy) {
    return new ApiException(ErrorCode.CONFLICT, message, remedy);
  }

  /**
   * This manager has no cluster. Another manager may be able to serve the request, or this one
   * later.
   */
  public static ApiException noCluster(String message, String remedy) {
    return new ApiException(ErrorCode.NO_CLUSTER, message, remedy);
  }

  public static ApiException outdated(String message, ApiError.Conflict newer) {
    String remedy = "review the current cluster.yml and apply your change again";
    return new ApiException(
        new ApiError(ErrorCode.REVISION_CONFLICT, message, remedy, List.of(), Optional.of(newer)));
  }

  public static ApiException unprocessable(String message, String remedy) {
    return new ApiException(ErrorCode.UNPROCESSABLE, message, remedy);
  }

  public static ApiException invalidSpec(List<FileProblem> problems) {
    String count = problems.size() == 1 ? "1 problem" : problems.size() + " problems";
    return invalidSpec(count + " in cluster.yml; nothing was changed", problems);
  }

  public static ApiException invalidSpec(String message, List<FileProblem> problems) {
    return new ApiException(ErrorCode.INVALID_SPEC, message, "fix cluster.yml and try again")
        .at(problems);
  }

  /** The problems must be in the compose file itself. */
  public static ApiException invalidStack(List<FileProblem> problems) {
    return invalidStack(
            problems.stream().map(FileProblem::withRemedyLine).toList(),
            "fix the file and try again")
        .at(problems);
  }

  /** Returns a copy with these problems and their positions in the submitted text. */
  public ApiException at(List<FileProblem> problems) {
    return new ApiException(
        new ApiError(
            error.code(),
            error.message(),
            error.remedy(),
            problems.stream().map(FileProblem::withRemedyLine).toList(),
            error.conflict(),
            Optional.of(problems.stream().map(ApiError.Location::of).toList())));
  }

  public static ApiException invalidStack(List<String> problems, String remedy) {
    String count = problems.size() == 1 ? "1 problem" : problems.size() + " problems";
    return new ApiException(
        new ApiError(
            ErrorCode.INVALID_STACK,
            count + " in the stack; nothing was changed",
            remedy,
            problems,
            Optional.empty()));
  }

  public static ApiException unavailable(String message, String remedy) {
    return new ApiException(ErrorCode.UNAVAILABLE, message, remedy);
  }

  /** No leader is ready. The client can retry, because nothing was changed. */
  public static ApiException noLeader(String message, String remedy) {
    return new ApiException(ErrorCode.NO_LEADER, message, remedy);
  }

  /** A valid change was not committed. Clients retry it only if the cause is temporary. */
  public static ApiException notCommitted(CommitResult.Rejected rejected) {
    return rejected
        .remedy()
        .map(remedy -> conflict(rejected.reason(), remedy))
        .orElseGet(() -> noLeader(rejected.reason(), "try again"));
  }

  /** The request may or may not have been applied. */
  public static ApiException unknownOutcome(String message, String path) {
    return new ApiException(
        ErrorCode.UNKNOWN_OUTCOME, message, new UnknownOutcomeHint(path).remedy());
  }

  public int status() {
    return error.code().status();
  }

  public ServerResponse toResponse() {
    ServerResponse response = ServerResponse.json(status(), CODEC.write(error));
    return status() == 401 ? response.withHeader("WWW-Authenticate", "Bearer") : response;
  }

  public ApiError error() {
    return error;
  }
}
