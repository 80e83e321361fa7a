package org.personalcontainers.manager.api;

import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.manager.user.Caller;
import org.personalcontainers.transport.http.ServerRequest;

/**
 * An authenticated HTTP request.
 *
 * @param parameters the parsed path and query parameters
 */
public record ApiRequest(
    ServerRequest request,
    Map<ApiParameter<?>, Object> parameters,
    Caller caller,
    BooleanSupplier authorization) {
  /**
   * Returns whether the caller can still use this endpoint. A stream calls this before each write,
   * and ends if it is false.
   */
  public boolean isStillAuthorized() {
    return authorization.getAsBoolean();
  }

  /** Returns the client's name as it is recorded in the history. */
  public String actor() {
    return caller.name();
  }

  /** Returns the value of a path parameter. */
  public <T> T path(ApiParameter<T> parameter) {
    return query(parameter).orElseThrow();
  }

  public <T> Optional<T> query(ApiParameter<T> parameter) {
    return Optional.ofNullable(parameters.get(parameter)).map(parameter.type()::cast);
  }

  /** Returns whether a query parameter is present and true. */
  public boolean isSet(ApiParameter<Boolean> parameter) {
    return query(parameter).orElse(false);
  }
}
