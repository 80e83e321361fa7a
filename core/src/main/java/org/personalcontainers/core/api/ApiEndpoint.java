package org.personalcontainers.core.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The declaration of one endpoint, shared by its server, its clients and the OpenAPI document.
 *
 * @param path a template such as {@code /v1/nodes/{node}}
 * @param parameters the path parameters, which the template names, and the optional query
 *     parameters
 * @param role the required role, or empty if the endpoint needs no authentication
 * @param idempotent whether a client can repeat a request whose outcome is unknown
 * @param summary one line; details can follow after a semicolon
 * @param <Q> the request body, or {@link NoBody}
 * @param <R> the response body, {@link NoBody} for 204, or the type of each item of a stream
 */
public record ApiEndpoint<Q, R>(
    String method,
    String path,
    List<ApiParameter<?>> parameters,
    Class<Q> requestType,
    Class<R> responseType,
    Optional<UserRole> role,
    Routing routing,
    Content content,
    boolean idempotent,
    String summary) {
  public ApiEndpoint {
    parameters = List.copyOf(parameters);
  }

  /** Which manager serves a request. */
  public enum Routing {
    /** A follower forwards the request to the leader. */
    LEADER,
    /** Like LEADER, but a follower that is not connected to the leader serves it itself. */
    LEADER_IF_CONNECTED,
    /** The manager that receives the request always serves it. */
    LOCAL,
    /** Like LOCAL, but available only on the Unix socket. */
    SOCKET
  }

  /** The format of a successful response. */
  public enum Content {
    JSON,
    /** JSON from an agent that can exceed the usual limit of 1 MiB. */
    LARGE_JSON,
    /** Server-sent events. The data of each is JSON. */
    EVENT_STREAM,
    /** The content of a file. */
    BYTES
  }

  /** Starts a declaration, which {@link Builder#returns} completes. */
  public static Builder<NoBody> declare(String method, String path, String summary) {
    return new Builder<>(method, path, summary, NoBody.class);
  }

  /**
   * Builds a declaration. By default, an endpoint requires an admin and is served by the leader.
   */
  public static final class Builder<Q> {
    private final String method;
    private final String path;
    private final String summary;
    private final Class<Q> requestType;
    private List<ApiParameter<?>> parameters = List.of();
    private Optional<UserRole> role = Optional.of(UserRole.ADMIN);
    private Routing routing = Routing.LEADER;
    private boolean idempotent;

    private Builder(String method, String path, String summary, Class<Q> requestType) {
      this.method = method;
      this.path = path;
      this.summary = summary;
      this.requestType = requestType;
    }

    public <B> Builder<B> body(Class<B> type) {
      Builder<B> next = new Builder<>(method, path, summary, type);
      next.parameters = parameters;
      next.role = role;
      next.routing = routing;
      next.idempotent = idempotent;
      return next;
    }

    public Builder<Q> parameters(ApiParameter<?>... all) {
      parameters = List.of(all);
      return this;
    }

    public Builder<Q> role(UserRole required) {
      role = Optional.of(required);
      return this;
    }

    public Builder<Q> unauthenticated() {
      role = Optional.empty();
      return this;
    }

    /** Declares that repeating a request has no further effect. This is implied for GET. */
    public Builder<Q> idempotent() {
      idempotent = true;
      return this;
    }

    public Builder<Q> routing(Routing value) {
      routing = value;
      return this;
    }

    public <R> ApiEndpoint<Q, R> returns(Class<R> type) {
      return build(type, Content.JSON);
    }

    public <R> ApiEndpoint<Q, R> returnsLarge(Class<R> type) {
      return build(type, Content.LARGE_JSON);
    }

    /** Declares a stream of server-sent events. A stream cannot be forwarded. */
    public <R> ApiEndpoint<Q, R> streams(Class<R> itemType) {
      return routing(Routing.LOCAL).build(itemType, Content.EVENT_STREAM);
    }

    /** Declares a download. It cannot be forwarded. */
    public ApiEndpoint<Q, byte[]> downloads() {
      return routing(Routing.LOCAL).build(byte[].class, Content.BYTES);
    }

    private <R> ApiEndpoint<Q, R> build(Class<R> type, Content content) {
      return new ApiEndpoint<>(
          method,
          path,
          parameters,
          requestType,
          type,
          role,
          routing,
          content,
          idempotent || method.equals("GET"),
          summary);
    }
  }

  public boolean isPathParameter(ApiParameter<?> parameter) {
    return path.contains("{" + parameter.name() + "}");
  }

  /** Returns the path parameters if the path matches this endpoint's template. */
  public Optional<Map<String, String>> match(String requestPath) {
    List<String> template = List.of(path.split("/", -1));
    List<String> parts = List.of(requestPath.split("/", -1));
    if (template.size() != parts.size()) {
      return Optional.empty();
    }
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      String segment = template.get(i);
      if (segment.startsWith("{")) {
        values.put(segment.substring(1, segment.length() - 1), parts.get(i));
      } else if (!segment.equals(parts.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(values);
  }

  /** Returns a call without parameters and without a body. */
  public ApiCall<Q, R> call() {
    return new ApiCall<>(this, path, new TreeMap<>(), Optional.empty());
  }

  /** Returns a call with a body. */
  public ApiCall<Q, R> call(Q body) {
    return call().withBody(body);
  }

  /** Returns a call with one parameter. */
  public <T> ApiCall<Q, R> with(ApiParameter<T> parameter, T value) {
    return call().with(parameter, value);
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
