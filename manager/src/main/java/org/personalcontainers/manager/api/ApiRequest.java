package org.personalcontainers.manager.api;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.user.Caller;
import org.personalcontainers.transport.http.ServerRequest;

/** An HTTP request with its path parameters. */
public record ApiRequest(ServerRequest request, Map<String, String> pathParameters, Caller caller) {
  /** Returns the client's name as it is recorded in the history. */
  public String actor() {
    return caller.name();
  }

  /** Returns the value of a path parameter. */
  String pathParameter(String name) {
    return Optional.ofNullable(pathParameters.get(name)).orElseThrow();
  }

  Optional<String> query(String key) {
    return Optional.ofNullable(request.query().get(key));
  }

  long number(String key, long defaultValue) {
    return query(key).map(text -> number(key + "=", text)).orElse(defaultValue);
  }

  static long number(String label, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw ApiException.badRequest(
          "invalid number in \"" + label + text + "\"", "use digits only");
    }
  }

  <T> T body(JsonCodec<T> codec) {
    try {
      return codec.read(request.body());
    } catch (DecodeException e) {
      throw ApiException.badRequest(
          "invalid request body: " + e.getMessage(),
          "check that pcctl and the manager have the same version; see docs/reference/api.md");
    }
  }
}
