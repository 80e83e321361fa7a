package org.personalcontainers.manager.control.request;

import java.util.Optional;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.manager.access.Caller;

/** The caller and the options of an API request, independent of HTTP. */
public interface RequestContext {
  /** Returns a context without parameters, for a change that the manager makes on its own. */
  static RequestContext of(Caller caller) {
    return withoutParameters(caller, Optional.empty());
  }

  /** Returns a context for a deployment that starts without a user's confirmation. */
  static RequestContext unattended(Caller caller, String cause) {
    return withoutParameters(caller, Optional.of(cause));
  }

  private static RequestContext withoutParameters(Caller caller, Optional<String> cause) {
    return new RequestContext() {
      @Override
      public Caller caller() {
        return caller;
      }

      @Override
      public <T> Optional<T> query(ApiParameter<T> parameter) {
        return Optional.empty();
      }

      @Override
      public Optional<String> cause() {
        return cause;
      }
    };
  }

  Caller caller();

  /** Returns the value of a query parameter. */
  <T> Optional<T> query(ApiParameter<T> parameter);

  /** Returns whether a query parameter is present and true. */
  default boolean isSet(ApiParameter<Boolean> parameter) {
    return query(parameter).orElse(false);
  }

  /** Returns the cause of a deployment for the history, if it is not a user's command. */
  default Optional<String> cause() {
    return Optional.empty();
  }

  default boolean isDryRun() {
    return isSet(ApiParameters.DRY_RUN);
  }

  /** Returns the client's name as it is recorded in the history. */
  default String actor() {
    return caller().name();
  }
}
