package org.personalcontainers.manager.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.UserRequestException;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Finds the route of a request, checks the caller's role, validates its parameters, and converts
 * errors to responses.
 */
public final class ApiRouter {
  static final String CHECK_VERSION =
      "check that pcctl and the manager have the same version; see docs/reference/api.md";

  private final List<ApiRoute> routes;
  private final UnaryOperator<Caller> refresh;

  /** Creates a router for callers whose access cannot be revoked. */
  public ApiRouter(List<ApiRoute> routes) {
    this(routes, UnaryOperator.identity());
  }

  /**
   * Creates a router.
   *
   * @param refresh returns a caller with its current role, or throws if it has been removed
   */
  ApiRouter(List<ApiRoute> routes, UnaryOperator<Caller> refresh) {
    this.refresh = refresh;
    this.routes = List.copyOf(routes);
  }

  List<ApiRoute> routes() {
    return routes;
  }

  /** Returns whether a route has this path, with any method. */
  public boolean hasPath(String path) {
    return !routesOf(path).isEmpty();
  }

  private List<ApiRoute> routesOf(String path) {
    return routes.stream().filter(route -> route.endpoint().match(path).isPresent()).toList();
  }

  /** Handles the request of an authenticated caller. */
  public ServerResponse handle(ServerRequest request, Caller caller) throws InterruptedException {
    List<ApiRoute> candidates = routesOf(request.path());
    try {
      for (ApiRoute route : candidates) {
        if (route.endpoint().method().equals(request.method())) {
          return handle(route, request, caller);
        }
      }
      caller.require(UserRole.VIEWER, "this request");
      return noRoute(request, candidates);
    } catch (ApiException e) {
      return e.toResponse();
    } catch (UserRequestException e) {
      return new ApiException(e.error()).toResponse();
    } catch (UnknownOutcomeException e) {
      return ApiException.unknownOutcome(String.valueOf(e.getMessage()), request.path())
          .toResponse();
    }
  }

  /** Checks the caller again after a read, because a long poll can outlast its credential. */
  private ServerResponse handle(ApiRoute route, ServerRequest request, Caller caller)
      throws InterruptedException {
    ApiEndpoint<?, ?> endpoint = route.endpoint();
    ApiRequest apiRequest = parse(endpoint, request, authorize(endpoint, caller));
    ServerResponse response = route.handler().handle(apiRequest);
    if (endpoint.method().equals("GET")) {
      authorize(endpoint, caller);
    }
    return response;
  }

  private Caller authorize(ApiEndpoint<?, ?> endpoint, Caller caller) {
    Caller current = refresh.apply(caller);
    endpoint.role().ifPresent(role -> current.require(role, endpoint.toString()));
    return current;
  }

  private boolean isAuthorized(ApiEndpoint<?, ?> endpoint, Caller caller) {
    try {
      authorize(endpoint, caller);
      return true;
    } catch (UserRequestException e) {
      return false;
    }
  }

  private static ServerResponse noRoute(ServerRequest request, List<ApiRoute> candidates) {
    if (candidates.isEmpty()) {
      String message = "unknown endpoint " + request.method() + " " + request.path();
      return new ApiException(ErrorCode.UNKNOWN_ENDPOINT, message, CHECK_VERSION).toResponse();
    }
    String allowed =
        candidates.stream()
            .map(route -> route.endpoint().method())
            .collect(Collectors.joining(", "));
    return new ApiException(
            ErrorCode.METHOD_NOT_ALLOWED,
            "method " + request.method() + " is not allowed for " + request.path(),
            "allowed methods: " + allowed)
        .toResponse()
        .withHeader("Allow", allowed);
  }

  private ApiRequest parse(ApiEndpoint<?, ?> endpoint, ServerRequest request, Caller caller) {
    rejectUnknownParameters(endpoint, request);
    Map<String, String> texts = new HashMap<>(request.query());
    texts.putAll(endpoint.match(request.path()).orElseThrow());
    Map<ApiParameter<?>, Object> values = new HashMap<>();
    for (ApiParameter<?> parameter : endpoint.parameters()) {
      Optional.ofNullable(texts.get(parameter.name()))
          .ifPresent(text -> values.put(parameter, parse(parameter, text)));
    }
    return new ApiRequest(request, values, caller, () -> isAuthorized(endpoint, caller));
  }

  private static Object parse(ApiParameter<?> parameter, String text) {
    try {
      return parameter.parse(text);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "invalid parameter \"" + parameter.name() + "\": " + e.getMessage(), parameter.remedy());
    }
  }

  /** An ignored parameter could turn a dry run into a real change. */
  private static void rejectUnknownParameters(ApiEndpoint<?, ?> endpoint, ServerRequest request) {
    List<String> valid =
        endpoint.parameters().stream()
            .filter(parameter -> !endpoint.isPathParameter(parameter))
            .map(ApiParameter::name)
            .toList();
    for (String name : request.query().keySet()) {
      if (!valid.contains(name)) {
        throw ApiException.badRequest(
            "unknown query parameter \"" + name + "\" for " + endpoint,
            valid.isEmpty()
                ? "this endpoint has no query parameters"
                : "valid parameters: " + String.join(", ", valid));
      }
    }
  }
}
