package org.personalcontainers.agent.docker.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** The result of one request to the Docker daemon. */
public sealed interface DockerApiResponse {
  /** Returns the response body, or throws with Docker's message or the cause of the failure. */
  default JsonNode orThrow() throws IOException {
    if (this instanceof Ok(JsonNode body)) {
      return body;
    }
    throw new IOException(DockerResults.reason(this));
  }

  record Ok(JsonNode body) implements DockerApiResponse {}

  record Failed(int status, String message) implements DockerApiResponse {}

  /** The response timed out or was incomplete. */
  record NoResponse(String reason) implements DockerApiResponse {}

  /** The request was not sent, most likely because the daemon is not listening. */
  record NotConnected(String reason) implements DockerApiResponse {}
}
