package org.personalcontainers.transport.agent;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.transport.disk.IoErrorText;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Binds a handler to one of the {@link AgentEndpoints}, and converts its exceptions to errors: 400
 * for an invalid parameter or body, the code of an {@link AgentErrorException}, and 503 for any
 * other I/O error.
 *
 * @param handler returns the encoded response; use {@link #of} unless the response is not plain
 *     JSON
 */
public record AgentRoute(ApiEndpoint<?, ?> endpoint, Handler<ServerResponse> handler)
    implements RequestHandler {
  /** Handles a request without a body. */
  @FunctionalInterface
  public interface Handler<R> {
    R handle(ServerRequest request) throws IOException, InterruptedException;
  }

  /** Handles a request with a decoded body. */
  @FunctionalInterface
  public interface BodyHandler<Q, R> {
    R handle(ServerRequest request, Q body) throws IOException, InterruptedException;
  }

  public static <R> AgentRoute of(ApiEndpoint<?, R> endpoint, Handler<R> handler) {
    return new AgentRoute(
        endpoint,
        request -> {
          R body = handler.handle(request);
          return body instanceof NoBody
              ? ServerResponse.noContent()
              : ServerResponse.json(JsonCodec.of(endpoint.responseType()).write(body));
        });
  }

  public static <Q, R> AgentRoute of(ApiEndpoint<Q, R> endpoint, BodyHandler<Q, R> handler) {
    return of(endpoint, request -> handler.handle(request, request.body(endpoint)));
  }

  /**
   * Returns a handler that uses the route for a request's method and path, or else the fallback.
   */
  public static RequestHandler dispatch(List<AgentRoute> routes, RequestHandler fallback) {
    return request -> {
      Optional<AgentRoute> route =
          routes.stream().filter(each -> each.matches(request)).findFirst();
      return route.isPresent() ? route.get().handle(request) : fallback.handle(request);
    };
  }

  /** Returns the value of a fact. A handler responds with 503 if it is unknown. */
  public static <T> T known(Fact<T> fact) throws IOException {
    return switch (fact) {
      case Fact.Known<T>(T value) -> value;
      case Fact.Unknown<T>(String reason) -> throw new IOException(reason);
    };
  }

  public boolean matches(ServerRequest request) {
    return endpoint.path().equals(request.path()) && endpoint.method().equals(request.method());
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    try {
      return handler.handle(request);
    } catch (DecodeException | IllegalArgumentException e) {
      return ServerResponse.error(ErrorCode.BAD_REQUEST, "invalid request: " + e.getMessage());
    } catch (AgentErrorException e) {
      return ServerResponse.error(e.error());
    } catch (IOException e) {
      return ServerResponse.error(ErrorCode.UNAVAILABLE, IoErrorText.of(e));
    }
  }
}
