package org.personalcontainers.transport.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.JsonCodec;

/**
 * The response of a handler.
 *
 * @param type the content type; empty if there is no body
 * @param body shared, not copied
 * @param headers additional headers
 * @param streamBody writes the body of a streamed response, in place of {@code body}
 */
@SuppressWarnings(
    "ArrayRecordComponent") // Instances are never compared, and a copy would double the memory.
public record ServerResponse(
    int status,
    String type,
    byte[] body,
    Map<String, String> headers,
    Optional<StreamBody> streamBody) {
  /** Writes a body of unknown length, on the request's virtual thread. */
  @FunctionalInterface
  public interface StreamBody {
    /**
     * Writes until the response is complete. {@code flush()} sends the data. The server notices a
     * disconnected client only on a write, so an idle stream must write a heartbeat.
     *
     * @throws IOException if the client has disconnected or has stopped reading
     * @throws InterruptedException if the server is closing
     */
    void writeTo(OutputStream out) throws IOException, InterruptedException;

    /** Returns the time for the client to read one write, if the server's limit does not apply. */
    default Optional<Duration> writeTimeout() {
      return Optional.empty();
    }
  }

  /** A body that never waits for data, such as a file. It does not count as an open stream. */
  @FunctionalInterface
  public interface FileBody extends StreamBody {}

  public ServerResponse {
    if (status < 200 || status > 599) {
      throw new IllegalArgumentException("invalid response status " + status);
    }
    if (type.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("content type contains control characters");
    }
  }

  public ServerResponse(int status, String type, byte[] body) {
    this(status, type, body, Map.of(), Optional.empty());
  }

  public static ServerResponse json(byte[] body) {
    return json(200, body);
  }

  public static ServerResponse json(int status, byte[] body) {
    return new ServerResponse(status, "application/json", body);
  }

  public static ServerResponse text(int status, String text) {
    return new ServerResponse(
        status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns an {@link ApiError} with the status of its code. */
  public static ServerResponse error(ErrorCode code, String message) {
    return error(ApiError.of(code, message, ""));
  }

  public static ServerResponse error(ApiError error) {
    return json(error.code().status(), JsonCodec.of(ApiError.class).write(error));
  }

  /** Returns a 429 response. */
  public static ServerResponse tooManyRequests(Duration wait, String message) {
    long seconds = wait.plusNanos(999_999_999).toSeconds();
    return error(ErrorCode.RATE_LIMITED, message)
        .withHeader("Retry-After", String.valueOf(seconds));
  }

  /** Returns a 200 response whose body is written while the client reads it. */
  public static ServerResponse stream(String contentType, StreamBody body) {
    return new ServerResponse(200, contentType, new byte[0], Map.of(), Optional.of(body));
  }

  /** Returns a streamed response for a client that can stop reading for the given time. */
  public static ServerResponse stream(String contentType, Duration writeTimeout, StreamBody body) {
    return stream(
        contentType,
        new StreamBody() {
          @Override
          public void writeTo(OutputStream out) throws IOException, InterruptedException {
            body.writeTo(out);
          }

          @Override
          public Optional<Duration> writeTimeout() {
            return Optional.of(writeTimeout);
          }
        });
  }

  /** Returns a copy that has the header. It replaces a default header of the same name. */
  public ServerResponse withHeader(String name, String value) {
    if ((name + value).chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("header contains control characters");
    }
    Map<String, String> more = new HashMap<>(headers);
    more.put(name, value);
    return new ServerResponse(status, type, body, Map.copyOf(more), streamBody);
  }

  /** Returns the value of the Set-Cookie header. */
  public Optional<String> cookie() {
    return Optional.ofNullable(headers.get("Set-Cookie"));
  }

  /** Returns a copy that has the Set-Cookie header, if a value is given. */
  public ServerResponse withCookie(Optional<String> cookie) {
    return cookie.map(value -> withHeader("Set-Cookie", value)).orElse(this);
  }

  /** Returns the Retry-After value for a rate-limited client. */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(headers.get("Retry-After"))
        .map(Long::parseLong)
        .map(Duration::ofSeconds);
  }

  /** Returns a 204 response. */
  public static ServerResponse noContent() {
    return new ServerResponse(204, "", new byte[0]);
  }
}
