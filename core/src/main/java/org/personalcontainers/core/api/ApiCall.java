package org.personalcontainers.core.api;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.json.JsonCodec;

/**
 * A client's request to an {@link ApiEndpoint}.
 *
 * @param path the endpoint's template with the path parameters that are set, not percent-encoded
 */
public record ApiCall<Q, R>(
    ApiEndpoint<Q, R> endpoint, String path, SortedMap<String, String> query, Optional<Q> body) {
  public ApiCall {
    query = Collections.unmodifiableSortedMap(new TreeMap<>(query));
  }

  /** Sets a path or query parameter. Throws if the endpoint does not declare it. */
  public <T> ApiCall<Q, R> with(ApiParameter<T> parameter, T value) {
    if (!endpoint.parameters().contains(parameter)) {
      throw new IllegalStateException(endpoint + " has no parameter " + parameter.name());
    }
    String text = parameter.format(value);
    if (endpoint.isPathParameter(parameter)) {
      return new ApiCall<>(endpoint, path.replace("{" + parameter.name() + "}", text), query, body);
    }
    SortedMap<String, String> extended = new TreeMap<>(query);
    extended.put(parameter.name(), text);
    return new ApiCall<>(endpoint, path, extended, body);
  }

  /** Sets a parameter if it has a value. */
  public <T> ApiCall<Q, R> withOptional(ApiParameter<T> parameter, Optional<T> value) {
    return value.map(present -> with(parameter, present)).orElse(this);
  }

  public ApiCall<Q, R> withBody(Q value) {
    return new ApiCall<>(endpoint, path, query, Optional.of(value));
  }

  /** Returns the body as JSON, unless it consists of bytes or is missing. */
  public byte[] encodeBody() {
    return body.map(value ->
            value instanceof byte[] raw ? raw : JsonCodec.of(endpoint.requestType()).write(value))
        .orElse(new byte[0]);
  }

  /** Returns the call that only previews this one. */
  public ApiCall<Q, R> dryRun() {
    return with(ApiParameters.DRY_RUN, true);
  }
}
