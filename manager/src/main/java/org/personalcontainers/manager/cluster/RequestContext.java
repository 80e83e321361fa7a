package org.personalcontainers.manager.cluster;

import java.util.Optional;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.manager.user.Caller;

/** The caller and the options of an API request, independent of HTTP. */
public interface RequestContext {
  Caller caller();

  /** Returns the value of a query parameter. */
  <T> Optional<T> query(ApiParameter<T> parameter);

  /** Returns whether a query parameter is present and true. */
  default boolean isSet(ApiParameter<Boolean> parameter) {
    return query(parameter).orElse(false);
  }

  /** Returns the client's name as it is recorded in the history. */
  default String actor() {
    return caller().name();
  }
}
