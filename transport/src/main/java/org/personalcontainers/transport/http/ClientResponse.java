package org.personalcontainers.transport.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;

/**
 * A complete HTTP response.
 *
 * @param headers the headers by lower-case name
 */
@SuppressWarnings(
    "ArrayRecordComponent") // Instances are never compared, and a copy would double the memory.
public record ClientResponse(int status, SortedMap<String, List<String>> headers, byte[] body) {
  /** Returns the value of the Retry-After header, if it is a number of seconds. */
  public Optional<Duration> retryAfter() {
    return headers.getOrDefault("retry-after", List.of()).stream()
        .filter(value -> value.matches("[0-9]{1,6}"))
        .findFirst()
        .map(value -> Duration.ofSeconds(Long.parseLong(value)));
  }

  /** Returns the content type, or an empty string. */
  public String contentType() {
    return String.join(", ", headers.getOrDefault("content-type", List.of()));
  }

  public boolean isSuccess() {
    return status >= 200 && status < 300;
  }

  /** Returns the error in the body, or else a general one with the body as its message. */
  public ApiError error() {
    try {
      return JsonCodec.of(ApiError.class).read(body);
    } catch (DecodeException e) {
      return ApiError.of(ErrorCode.ofStatus(status), text().strip(), "");
    }
  }

  public String errorMessage() {
    return error().message();
  }

  /** Returns this response, unless it is an error. */
  public ClientResponse orThrow() throws AgentErrorException {
    if (!isSuccess()) {
      throw new AgentErrorException(error());
    }
    return this;
  }

  /** Decodes an agent's response, or throws its error. */
  public <R> R decode(ApiEndpoint<?, R> endpoint) throws IOException {
    orThrow();
    Class<R> type = endpoint.responseType();
    if (type == NoBody.class) {
      return type.cast(NoBody.INSTANCE);
    }
    if (type == byte[].class) {
      return type.cast(body);
    }
    try {
      boolean large = endpoint.content() == ApiEndpoint.Content.LARGE_JSON;
      return (large ? JsonCodec.large(type) : JsonCodec.of(type)).read(body);
    } catch (DecodeException e) {
      throw new IOException("invalid response to " + endpoint + ": " + e.getMessage(), e);
    }
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }
}
