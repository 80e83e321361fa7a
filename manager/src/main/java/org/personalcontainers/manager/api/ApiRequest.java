package org.personalcontainers.manager.api;

import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.request.RequestContext;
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
    BooleanSupplier authorization)
    implements RequestContext {
  /**
   * Returns whether the caller can still use this endpoint. A stream calls this before each write,
   * and ends if it is false.
   */
  public boolean isStillAuthorized() {
    return authorization.getAsBoolean();
  }

  /** Returns the value of a path parameter. */
  public <T> T path(ApiParameter<T> parameter) {
    return query(parameter).orElseThrow();
  }

  @Override
  public <T> Optional<T> query(ApiParameter<T> parameter) {
    return Optional.ofNullable(parameters.get(parameter)).map(parameter.type()::cast);
  }
}
