package org.personalcontainers.agent.docker.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Function;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;

/** Maps Docker API responses to daemon results and facts. */
public final class DockerResults {
  private static final String VERSION_CONFLICT = "update out of sequence";

  /**
   * Definite rejections that Docker sends with a 5xx status, which otherwise means an unknown
   * outcome.
   */
  private static final List<String> REJECTIONS =
      List.of(
          "already part of a swarm",
          "not part of a swarm",
          "not a swarm manager",
          "participating as a manager");

  private DockerResults() {}

  /**
   * A 5xx status means that the outcome is unknown: a swarm leader that failed during the request
   * may have applied it.
   */
  public static DaemonResult from(DockerApiResponse response) {
    return switch (response) {
      case DockerApiResponse.Ok ok -> new DaemonResult.Done();
      case DockerApiResponse.Failed failed when failed.message().contains(VERSION_CONFLICT) ->
          new DaemonResult.Outdated(failed.message());
      case DockerApiResponse.Failed failed when isRejection(failed) ->
          new DaemonResult.Rejected(failed.message());
      case DockerApiResponse.Failed failed -> new DaemonResult.Indeterminate(failed.message());
      case DockerApiResponse.NoResponse(String reason) -> new DaemonResult.Indeterminate(reason);
      case DockerApiResponse.NotConnected(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private static boolean isRejection(DockerApiResponse.Failed failed) {
    return failed.status() < 500 || REJECTIONS.stream().anyMatch(failed.message()::contains);
  }

  /**
   * Treats any failure as an unknown outcome. Use this for requests that Docker has no reason to
   * reject.
   */
  public static DaemonResult unknownOutcome(DockerApiResponse response) {
    return new DaemonResult.Indeterminate(reason(response));
  }

  /** Parses a successful response. Returns an unknown fact if the request or the parser failed. */
  public static <T> Fact<T> toFact(
      DockerApiResponse response, String path, Function<JsonNode, Fact<T>> parser) {
    try {
      return response instanceof DockerApiResponse.Ok(JsonNode body)
          ? parser.apply(body)
          : unknown(response);
    } catch (IllegalArgumentException e) {
      return Fact.unknown("invalid response from Docker for " + path + ": " + e.getMessage());
    }
  }

  public static <T> Fact<T> unknown(DockerApiResponse response) {
    return Fact.unknown(reason(response));
  }

  public static String reason(DockerApiResponse response) {
    return switch (response) {
      case DockerApiResponse.Ok ok -> "Docker's response is missing an expected field";
      case DockerApiResponse.Failed failed -> failed.message();
      case DockerApiResponse.NoResponse(String reason) -> reason;
      case DockerApiResponse.NotConnected(String reason) -> reason;
    };
  }
}
