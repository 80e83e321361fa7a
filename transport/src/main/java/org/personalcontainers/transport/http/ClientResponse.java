package org.personalcontainers.transport.http;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ApiError;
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

  /** Returns the message of the {@link ApiError} in the body, or else the body as text. */
  public String errorMessage() {
    try {
      return JsonCodec.of(ApiError.class).read(body).message();
    } catch (DecodeException e) {
      return text().strip();
    }
  }

  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }
}
