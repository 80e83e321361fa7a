package org.personalcontainers.manager.api;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.UnknownOutcomeException;
import org.personalcontainers.transport.http.ServerResponse;

/**
 * Binds a handler to an endpoint. Handlers can block as long as a long poll, and report errors with
 * {@link ApiException} or {@link UnknownOutcomeException}.
 *
 * @param handler returns the encoded response; use {@link #of} unless the response is a stream
 */
public record ApiRoute(ApiEndpoint<?, ?> endpoint, Handler<ServerResponse> handler) {
  /** Handles a request without a body. */
  @FunctionalInterface
  public interface Handler<R> {
    R handle(ApiRequest apiRequest) throws InterruptedException;
  }

  /** Handles a request with a decoded body. */
  @FunctionalInterface
  public interface BodyHandler<Q, R> {
    R handle(ApiRequest apiRequest, Q body) throws InterruptedException;
  }

  public static <R> ApiRoute of(ApiEndpoint<NoBody, R> endpoint, Handler<R> handler) {
    return encoding(endpoint, handler);
  }

  public static <Q, R> ApiRoute of(ApiEndpoint<Q, R> endpoint, BodyHandler<Q, R> handler) {
    JsonCodec<Q> codec = JsonCodec.of(endpoint.requestType());
    return encoding(endpoint, request -> handler.handle(request, decode(codec, request)));
  }

  /** Binds a handler whose request body is not JSON. */
  public static <R> ApiRoute ofBytes(
      ApiEndpoint<byte[], R> endpoint, BodyHandler<byte[], R> handler) {
    return encoding(endpoint, request -> handler.handle(request, request.request().body()));
  }

  /** Binds a handler that decodes a request body and returns a stream or sets headers. */
  public static <Q> ApiRoute streaming(
      ApiEndpoint<Q, ?> endpoint, BodyHandler<Q, ServerResponse> handler) {
    JsonCodec<Q> codec = JsonCodec.of(endpoint.requestType());
    return new ApiRoute(endpoint, request -> handler.handle(request, decode(codec, request)));
  }

  private static <R> ApiRoute encoding(ApiEndpoint<?, R> endpoint, Handler<R> handler) {
    JsonCodec<R> codec = JsonCodec.large(endpoint.responseType());
    return new ApiRoute(
        endpoint,
        request -> {
          R body = handler.handle(request);
          return body instanceof NoBody
              ? ServerResponse.noContent()
              : ServerResponse.json(codec.write(body));
        });
  }

  private static <Q> Q decode(JsonCodec<Q> codec, ApiRequest apiRequest) {
    try {
      return codec.read(apiRequest.request().body());
    } catch (DecodeException e) {
      throw ApiException.badRequest(
          "invalid request body: " + e.getMessage(), ApiRouter.CHECK_VERSION);
    }
  }
}
